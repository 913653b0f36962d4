package dev.natstoken.operator.events;

/**
 * Why an Event is written. Each name is the Event's reason; each sentence is the one of the
 * documentation, whose table is made from here.
 */
public enum EventReason {
  TokenPublished(
      Type.Normal, "The first token, generated or user-provided, was written to the token Secret."),
  TokenChanged(
      Type.Normal,
      "The token Secret contains a new token. The message gives the token"
          + " generation and the cause."),
  RotationStarted(
      Type.Normal, "A [rotation](tasks/rotate-tokens.md) started. The message gives the cause."),
  OverlapStarted(
      Type.Normal,
      "Both tokens work. The message gives the end of the overlap and the number"
          + " of connections that use the previous token."),
  RotationFinished(Type.Normal, "The rotation finished. Only the new token works."),
  RotationWithdrawn(Type.Normal, "A rotation was canceled before the new token was published."),
  RotationImpossible(
      Type.Warning,
      "The `natstoken.dev/rotate` annotation was ignored because the token comes"
          + " from `spec.token.existingSecret`."),
  LookalikeIgnored(
      Type.Warning,
      "Objects have this resource's labels but not the expected owner and name, or"
          + " pods match the selector of the `spec.serverRef` StatefulSet but are not"
          + " controlled by it. The operator ignores them and never sends them the"
          + " token. Lists up to 3 objects, at most once in 10 minutes."),
  ChangedByOthers(
      Type.Warning,
      "An admission webhook or another controller modifies or reverts each write"
          + " to a managed object. The operator accepts webhook changes, and repeats"
          + " reverted writes with a backoff of up to 1 minute. Names the object and"
          + " fields, at most once in 10 minutes."),
  StandingBack(
      Type.Warning,
      "Another installation of the operator manages this namespace. The reporting"
          + " installation makes no changes until the other one stops."),
  FormerTokenAccepted(
      Type.Warning,
      "`FormerTokenAccepted` became `True`: some servers still accept an expired"
          + " or revoked token. The message names the pods."),
  FormerTokenRefused(
      Type.Normal, "`FormerTokenAccepted` was cleared: all servers reject the previous token."),
  RolloutStarted(Type.Normal, "The rollout of an initial or changed server configuration started."),
  Ready(Type.Normal, "`Ready` became `True`."),
  Stalled(Type.Warning, "`Stalled` became `True`, or its message changed.");

  private enum Type {
    Normal,
    Warning
  }

  private final Type type;
  private final String meaning;

  EventReason(Type type, String meaning) {
    this.type = type;
    this.meaning = meaning;
  }

  /** Normal or Warning. */
  public String type() {
    return type.name();
  }

  /** When it is written, in Markdown. */
  public String meaning() {
    return meaning;
  }
}
