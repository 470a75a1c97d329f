package io.supervised.engine.feature.unit;

import io.supervised.NotExecutedException;
import io.supervised.OverloadedException;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.UnitConflictException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Repeats one unit of work after conflicts until its deadline, and numbers and paces its attempts. Not thread-safe. */
final class Retries {

  private static final Backoff BACKOFF = new Backoff(1, 32);

  /** The unit gives up this much before its caller does, which would otherwise not learn that it has had no effect. */
  private static final long MAX_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Keeps the rivals for an overloaded entity from taking the processors that its holder needs. */
  private static final long PAUSE_NANOS_PER_RIVAL = TimeUnit.MILLISECONDS.toNanos(32);

  private final long began;

  private final UUID unit = new UUID(
      TaskClock.current().random().nextLong(), TaskClock.current().random().nextLong());
  private final long start = TaskClock.current().nanoTime();
  private final long limitNanos;
  /** Null for the claims of a call outside units. */
  private final @Nullable RepetitionRule rule;

  private int attempts;

  /** Whether the method has run before this attempt, perhaps in another activation. */
  private boolean repeated;

  private @Nullable UnitScope scope;
  private @Nullable OptimisticReads reads;
  private Contention.@Nullable Rivals rivals;

  /** Takes over the age of earlier attempts, unless {@code began}, in epoch milliseconds, is 0. */
  Retries(long limitNanos, long began, @Nullable RepetitionRule rule) {
    this.rule = rule;
    this.repeated = began != 0;
    this.began = began == 0 ? TaskClock.current().now().toEpochMilli() : began;
    this.limitNanos = limitNanos - Math.min(limitNanos / 10, MAX_MARGIN_NANOS);
  }

  /** Makes one attempt. */
  @FunctionalInterface
  interface Run<X extends Exception, Y extends Exception> {
    @Nullable
    Object run() throws X, Y;
  }

  /**
   * Makes attempts until one ends without a conflict.
   *
   * @param pause waits for at least these nanoseconds, and returns false if the conflict is to be thrown instead
   */
  <X extends Exception, Y extends Exception> @Nullable Object repeat(
      Contention contention, Run<X, Y> attempt, LongPredicate pause) throws X, Y {
    boolean committed = false;
    try {
      while (true) {
        try {
          Object result = attempt.run();
          committed = true;
          return result;
        } catch (UnitConflictException conflict) {
          String contested = scope == null ? null : scope.contested();
          if (rivals == null && contested != null) {
            rivals = contention.join(contested, TaskClock.current().nanoTime());
          }
          boolean mayRepeat = pause.test(pauseNanos());
          giveUpIfLate(conflict);
          if (!mayRepeat) {
            throw conflict;
          }
        }
      }
    } finally {
      if (rivals != null) {
        rivals.leave(committed);
      }
    }
  }

  private void giveUpIfLate(UnitConflictException last) {
    boolean overloaded = overloadingRivals() > 0;
    if ((overloaded ? nanosLeftInOverload() : nanosLeft()) <= 0) {
      if (rivals != null) {
        rivals.missed(limitNanos, TaskClock.current().nanoTime());
      }
      NotExecutedException late = timedOut(last);
      throw overloaded ? new OverloadedException(String.valueOf(late.getMessage())) : late;
    }
  }

  private int overloadingRivals() {
    return rivals == null ? 0 : rivals.overloading(TaskClock.current().nanoTime());
  }

  /** In the last tenth of its time, the unit would win the entity by its age, but too late to commit. */
  private long nanosLeftInOverload() {
    return nanosLeft() - limitNanos / 10;
  }

  /** Begins the next attempt. */
  UnitScope next(String coordinator, NodeUnits node) {
    attempts++;
    repeated |= scope != null;
    if (reads == null) {
      reads = new OptimisticReads(node, () -> 1 - (double) nanosLeft() / limitNanos);
    }
    scope = new UnitScope(last(coordinator), start + limitNanos, reads, rule, failed -> {
      node.countAbort(null);
      node.abort(failed.id(), failed.entities());
      attempts++;
      return last(coordinator);
    });
    return scope;
  }

  /**
   * Ends the first attempt with a conflict if a test asks for that, so that a method which cannot run twice fails
   * without contention. Called before the attempt is sealed. A unit whose second attempt might miss the deadline is spared.
   */
  void forceRepetition(UnitScope attempt, NodeUnits node) {
    if (node.repeatsUnits()
        && !repeated
        && !attempt.runsOnce()
        && nanosLeft() > limitNanos / 3 * 2) {
      throw attempt.failed(
          UnitConflictException.interrupted("the test kit repeats each unit once"));
    }
  }

  UnitId last(String coordinator) {
    return new UnitId(coordinator, began, unit, attempts);
  }

  long nanosLeft() {
    return limitNanos - (TaskClock.current().nanoTime() - start);
  }

  /** Random, so that the units of one conflict do not meet again. */
  private long pauseNanos() {
    int overloading = overloadingRivals();
    long bound = Math.max(
        TimeUnit.MILLISECONDS.toNanos(BACKOFF.after(attempts)),
        Math.min(overloading * PAUSE_NANOS_PER_RIVAL, limitNanos / 2));
    return Math.min(
        overloading > 0 ? nanosLeftInOverload() : nanosLeft(),
        TaskClock.current().random().nextLong(bound));
  }

  NotExecutedException timedOut(UnitConflictException last) {
    return UnitLog.LOG.timedOut(
        attempts,
        Duration.ofMillis(TimeUnit.NANOSECONDS.toMillis(TaskClock.current().nanoTime() - start)),
        String.valueOf(last.getMessage()));
  }
}
