package dev.natstoken.operator.outcome;

/**
 * Ends a reconciliation without a status update or retry. Either the operator is shutting down and
 * its caches are empty, or the namespace is being deleted.
 */
public final class StoppedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StoppedException() {
    super("reconciliation stopped", null, false, false);
  }
}
