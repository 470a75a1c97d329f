package io.supervised.engine.child;

import io.supervised.StopReason;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which background work ends. They are the same for the work loop, {@code @Every} and {@code @Cron} methods, scheduled
 * tasks, reminders and reliable messages.
 */
public enum WorkEnd {
  /**
   * The node stops the child, or another method has crashed it. The work is interrupted after the stop timeout, and keeps its attempt
   * and its due time.
   */
  STOP,

  /**
   * The lease is about to end. The work is interrupted at once, so that it ends before a successor starts, and keeps its attempt and its
   * due time.
   */
  LEASE_LOSS,

  /** The work has thrown or exceeded its time limit. That uses up an attempt, and its policy sets the next due time. */
  OWN_FAILURE;

  /** The rule for the work that is running when its activation stops. */
  public static WorkEnd ofStop(StopReason reason) {
    return reason == StopReason.QUORUM_LOSS ? LEASE_LOSS : STOP;
  }

  /**
   * Classifies the end of work that has not succeeded. A restart or termination withdraws nothing that the work needs, and the work may
   * have caused it, as a failed creation does. It thus excuses only work that it has reached. Any other would be repeated without end.
   *
   * @param reason why its activation stops; null if it does not, or if the work itself has ended it
   * @param reached whether the work was interrupted, or has asked whether its child stops
   */
  public static WorkEnd ofFailure(@Nullable StopReason reason, boolean reached) {
    boolean mayBeCausedByWork = reason == StopReason.RESTART
        || reason == StopReason.CRASH
        || reason == StopReason.COMPLETION
        || reason == StopReason.TERMINATION;
    return reason == null || (mayBeCausedByWork && !reached) ? OWN_FAILURE : ofStop(reason);
  }

  /**
   * Whether the work is interrupted without a grace period.
   *
   * @param hasGrace false for a work loop that has not asked for one, because it may wait for nothing but its interrupt
   */
  public boolean interruptsAtOnce(boolean hasGrace) {
    return this != STOP || !hasGrace;
  }

  /** Whether the run counts as failed. If not, the next instance finds the work due as it was before the run. */
  public boolean isFailure() {
    return this == OWN_FAILURE;
  }
}
