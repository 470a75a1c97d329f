package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.child.Ending;
import io.supervised.engine.child.Exit;
import io.supervised.engine.registry.StoredSpec;

/** The decision that follows when a child has ended by itself. */
enum RestartDecision {
  /** The child is terminated. */
  OVER,
  /** The child has ended too often, and does not run until a user starts it again. */
  GIVEN_UP,
  /** The child is restarted, and the restart is counted. */
  AGAIN;

  /** Counts the end of an activation, and decides what follows. */
  static RestartDecision of(Ending ending, Token life, ChildRecord memory, SegmentContext around) {
    if (isFinal(ending.exit(), memory.spec())) {
      return OVER;
    }
    memory.group().ended(life);
    boolean again = memory
        .restarts()
        .another(
            memory.spec().limit(),
            around.backoff(),
            ending,
            around.now(),
            memory.group().restartsOfOthers());
    return again ? AGAIN : GIVEN_UP;
  }

  private static boolean isFinal(Exit exit, StoredSpec spec) {
    return switch (spec.restart()) {
      case PERMANENT -> false;
      case TRANSIENT -> exit == Exit.NORMAL;
      case TEMPORARY -> true;
    };
  }
}
