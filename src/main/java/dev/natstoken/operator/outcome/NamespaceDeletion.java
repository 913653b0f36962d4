package dev.natstoken.operator.outcome;

import io.fabric8.kubernetes.api.model.Status;

/** Recognizes the API errors that are expected during and after the deletion of a namespace. */
public final class NamespaceDeletion {

  private NamespaceDeletion() {}

  /** Whether a request failed because its namespace is terminating or gone. Accepts null. */
  public static boolean caused(Status failure) {
    if (failure == null || failure.getDetails() == null) {
      return false;
    }
    var details = failure.getDetails();
    return ("NotFound".equals(failure.getReason()) && "namespaces".equals(details.getKind()))
        || details.getCauses().stream().anyMatch(c -> "NamespaceTerminating".equals(c.getReason()));
  }

  /** The same for an error that another controller quotes in an Event, which has only the text. */
  public static boolean isReportedIn(String message) {
    return message != null && message.endsWith("because it is being terminated");
  }
}
