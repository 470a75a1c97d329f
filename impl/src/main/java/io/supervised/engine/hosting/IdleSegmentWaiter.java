package io.supervised.engine.hosting;

import io.supervised.engine.child.Movable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Waits until a segment can move without interrupting a call. A child in a long call postpones the move.
 * Otherwise the children accept no new work until all are idle; on a timeout they resume, and the move is
 * retried later. Not thread-safe.
 */
final class IdleSegmentWaiter {

  /** The move waits for work that takes no longer than this. */
  static final Duration SHORT_WORK = Duration.ofMillis(500);

  /** The time for which children accept no work after idleness was reported, unless the segment closes earlier. */
  static final long HOLD_MILLIS = 1_000;

  private static final long LOOK_AGAIN_MILLIS = 5;
  private static final Duration LOOK_AT_WORK_AGAIN = Duration.ofSeconds(1);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** The request is repeated within this time for as long as the move is wanted. */
  private static final Duration FORGOTTEN = Duration.ofSeconds(30);

  private final Supplier<List<? extends Movable>> children;
  private final Supplier<List<CompletableFuture<Void>>> keptAhead;
  private final BiConsumer<Long, Runnable> timer;
  private final LongSupplier clock;
  private final PreReplication ahead;
  private List<? extends Movable> held = List.of();
  private boolean sought;
  private long attempts;
  private long firstAsked;
  private long lastAsked;
  private long notBefore;
  private Duration pause = FIRST_PAUSE;

  /**
   * Creates a waiter without a pending request.
   *
   * @param children supplies the running children
   * @param keptAhead makes them replicate their states while they continue to run
   * @param timer runs a task after a number of milliseconds
   * @param clock in nanoseconds
   */
  IdleSegmentWaiter(
      Supplier<List<? extends Movable>> children,
      Supplier<List<CompletableFuture<Void>>> keptAhead,
      PreReplication ahead,
      BiConsumer<Long, Runnable> timer,
      LongSupplier clock) {
    this.children = children;
    this.keptAhead = keptAhead;
    this.ahead = ahead;
    this.timer = timer;
    this.clock = clock;
    this.lastAsked = clock.getAsLong() - FORGOTTEN.toNanos();
    this.notBefore = clock.getAsLong();
  }

  /**
   * Tries to make the segment idle; to be called repeatedly for as long as it is to move.
   *
   * @param mayGo whether the limit on concurrent moves allows this one
   * @param found notified when the segment is idle, if that happens soon
   */
  void seek(Supplier<Boolean> mayGo, Runnable found) {
    long now = clock.getAsLong();
    if (now - lastAsked >= FORGOTTEN.toNanos()) {
      firstAsked = now;
      pause = FIRST_PAUSE;
    }
    lastAsked = now;
    if (sought || now - notBefore < 0) {
      return;
    } else if (doesOneStay(SHORT_WORK)) {
      notBefore = now + LOOK_AT_WORK_AGAIN.toNanos();
      return;
    } else if (!mayGo.get()) {
      return;
    }
    sought = true;
    attempts++;
    long attempt = attempts;
    ahead.begin(keptAhead, () -> inAttempt(attempt, () -> hold(attempt, clock.getAsLong(), found)));
  }

  private boolean doesOneStay(Duration atWork) {
    Duration asked = Duration.ofNanos(clock.getAsLong() - firstAsked);
    return children.get().stream().anyMatch(child -> child.stays(atWork, asked));
  }

  private void hold(long attempt, long since, Runnable found) {
    held = children.get(); // again each time: some may have started meanwhile
    held.forEach(Movable::hold);
    if (!doesOneStay(Duration.ZERO)) {
      after(HOLD_MILLIS, attempt, this::goOn);
      found.run();
    } else if (clock.getAsLong() - since < SHORT_WORK.toNanos()) {
      after(LOOK_AGAIN_MILLIS, attempt, () -> hold(attempt, since, found));
    } else {
      notBefore = clock.getAsLong() + pause.toNanos(); // against calls that wait for each other
      pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0
          ? pause.multipliedBy(2)
          : LONGEST_PAUSE;
      goOn();
    }
  }

  private void after(long millis, long attempt, Runnable task) {
    timer.accept(millis, () -> inAttempt(attempt, task));
  }

  private void inAttempt(long attempt, Runnable task) {
    if (sought && attempt == attempts) {
      task.run();
    }
  }

  private void goOn() {
    List<? extends Movable> waiting = held;
    held = List.of();
    sought = false;
    waiting.forEach(Movable::goOn);
  }

  /** Whether an attempt is in progress, or has succeeded and the segment is about to move. */
  boolean isSought() {
    return sought;
  }

  /** Called when the segment is to be closed, for any reason; returns whether its children are already on hold. */
  boolean closing() {
    attempts++; // no child resumes
    ahead.cutShort();
    return !held.isEmpty();
  }

  /** Called when nothing runs in the segment any more. */
  void closed() {
    held = List.of();
    sought = false;
  }
}
