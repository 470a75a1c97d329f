package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.child.ActivationOutcome;
import io.supervised.engine.child.ExitReason;
import io.supervised.engine.registry.StoredSpec;

/** The decision that follows when a child has ended by itself. */
enum RestartDecision {
  /** The child is terminated. */
  TERMINATE,
  /** The child has ended too often, and does not run until a user starts it again. */
  GIVE_UP,
  /** The child is restarted, and the restart is counted. */
  RESTART;

  /** Counts the end of an activation, and decides what follows. */
  static RestartDecision of(
      ActivationOutcome ending, Token activation, ChildRecord record, SegmentContext context) {
    if (isFinal(ending.exit(), record.spec())) {
      return TERMINATE;
    }
    record.group().ended(activation);
    boolean allowed = record
        .restarts()
        .tryRestart(
            record.spec().limit(),
            context.backoff(),
            ending,
            context.now(),
            record.group().restartsOfOthers());
    return allowed ? RESTART : GIVE_UP;
  }

  private static boolean isFinal(ExitReason exit, StoredSpec spec) {
    return switch (spec.restart()) {
      case PERMANENT -> false;
      case TRANSIENT -> exit == ExitReason.NORMAL;
      case TEMPORARY -> true;
    };
  }
}
