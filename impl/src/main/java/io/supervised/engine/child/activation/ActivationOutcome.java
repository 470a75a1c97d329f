package io.supervised.engine.child.activation;

import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.codec.snapshot.PendingWork;
import org.jspecify.annotations.Nullable;

/**
 * The reason for the end of an activation, and its duration.
 *
 * @param activeMillis how long it was active, negative if it never was
 * @param cause why it crashed; null if it did not, or if a stop had already been requested
 * @param work the reminders and messages that wait for a child whose start has failed
 * @param schedule what it leaves to a restart on this node, if it was active
 */
public record ActivationOutcome(
    ExitReason exit,
    long activeMillis,
    @Nullable Throwable cause,
    PendingWork work,
    KeptSchedule schedule) {
  /** The value of {@code activeMillis} for an activation that never became active. */
  public static final long NEVER_ACTIVE = -1;

  /** The ending of an activation whose start was not attempted. */
  public static ActivationOutcome notTried() {
    return new ActivationOutcome(
        ExitReason.NOT_TRIED, NEVER_ACTIVE, null, PendingWork.NONE, KeptSchedule.NONE);
  }
}
