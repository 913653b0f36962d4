package dev.natstoken.operator.outcome;

import static dev.natstoken.operator.outcome.ConditionState.READY_FALSE;
import static dev.natstoken.operator.outcome.ConditionState.READY_TRUE;
import static dev.natstoken.operator.outcome.ConditionState.STALLED;

import java.util.EnumMap;
import java.util.Map;

/**
 * The meanings of one {@link Reason}, which are written down one condition after the other. Here is
 * what several reasons have in common.
 */
record Meanings(Map<ConditionState, String> byState) {

  /** The first of them, to which others can be joined. */
  static Meanings on(ConditionState state, String meaning) {
    return new Meanings(new EnumMap<>(ConditionState.class)).and(state, meaning);
  }

  /** Those of a phase of a rotation for the condition Ready. */
  static Meanings inRotation() {
    return on(
            READY_TRUE,
            "A [rotation](tasks/rotate-tokens.md) is in this phase. At least one ready"
                + " server accepts the published token.")
        .and(
            READY_FALSE,
            "A rotation is in this phase, but no ready server accepts the published"
                + " token. This clears when such a server becomes ready. It is expected"
                + " briefly after a manual edit of the token.");
  }

  /** Those of a problem that only a person can mend. */
  static Meanings stalled() {
    return on(READY_FALSE, "The resource is stalled. Running servers keep running.")
        .and(
            STALLED,
            "The problem needs manual intervention. The operator checks again with a"
                + " backoff of 2 to 30 seconds, or as soon as a watched object changes, and"
                + " resumes when the cause is fixed.");
  }

  /** And what it means there. */
  Meanings and(ConditionState state, String meaning) {
    byState.put(state, meaning);
    return this;
  }
}
