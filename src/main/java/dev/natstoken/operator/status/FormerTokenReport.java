package dev.natstoken.operator.status;

import dev.natstoken.operator.observed.FormerToken;
import dev.natstoken.operator.observed.Observation;
import dev.natstoken.operator.outcome.ConditionState;
import dev.natstoken.operator.outcome.Reason;

/**
 * What FormerTokenAccepted says.
 *
 * <ol>
 *   <li>It is there while servers let in a token that should not work any more, and says which and
 *       since when.
 *   <li>A reconciliation that found out nothing of the token takes nothing back.
 * </ol>
 */
final class FormerTokenReport {

  private FormerTokenReport() {}

  static void set(Conditions conditions, Observation seen) {
    if (seen.token().isEmpty()) {
      conditions.keep(Conditions.FORMER_TOKEN);
    } else {
      seen.former().ifPresent(former -> set(conditions, former));
    }
  }

  private static void set(Conditions conditions, FormerToken former) {
    conditions.set(
        ConditionState.FORMER_TOKEN,
        former.discarded() ? Reason.Revoking : Reason.OverlapOver,
        "%s should have stopped working at %s but is still accepted by %d %s: %s. %s"
            .formatted(
                former.discarded() ? "The revoked token" : "The previous token",
                former.since(),
                former.pods().size(),
                former.pods().size() == 1 ? "server" : "servers",
                former.named(),
                former.discarded()
                    ? "The operator is deleting these pods. If a pod remains because its node is"
                        + " unreachable, shut that node down"
                    : "Fix the failing servers, or delete the listed pods"));
  }
}
