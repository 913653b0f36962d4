package dev.natstoken.operator.outcome;

/** Something that passes by itself; its message is shown to the user while it lasts. */
public final class TryAgainException extends RuntimeException {

  /** Why nothing new is begun while the program has no room for more objects. */
  public static final String NO_MEMORY =
      "The operator does not have enough memory to provision this resource."
          + " Increase the memory limit of its Deployment (Helm value"
          + " resources.limits.memory)";

  private static final long serialVersionUID = 1L;

  public TryAgainException(String message) {
    super(message, null, false, false);
  }
}
