package dev.natstoken.operator.observed;

import dev.natstoken.operator.api.NatsTokenAuthSpec;
import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.ProblemException;
import dev.natstoken.operator.outcome.Reason;

/**
 * Rejects the leaf node listener on nats-server 2.11, which does not check the token there. This is
 * not a CRD rule, because stored resources must stay valid and must report the problem.
 */
public final class LeafNodeSupport {

  private LeafNodeSupport() {}

  /** Throws {@link ProblemException} if the spec would open a port without authentication. */
  public static void requireAuthentication(NatsTokenAuthSpec spec, String statefulSet) {
    if (spec.leafNodesEnabled() && spec.versionOrDefault().startsWith("2.11.")) {
      throw new ProblemException(
          new Problem(
              Reason.AuthenticationDisabled,
              "nats-server 2.11 accepts leaf nodes without a token, so StatefulSet "
                  + statefulSet
                  + " is not created or updated. Servers that already run this way are open on port"
                  + " 7422. Set spec.version to 2.12.2 or later, or remove spec.leafNodes"));
    }
  }
}
