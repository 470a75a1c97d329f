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

  /** Work that takes no longer is waited for. */
  static final Duration SHORT_WORK = Duration.ofMillis(500);

  /** How long nothing begins after the moment was told of, unless the segment is closed before. */
  static final long HOLD_MILLIS = 1_000;

  private static final long LOOK_AGAIN_MILLIS = 5;
  private static final Duration LOOK_AT_WORK_AGAIN = Duration.ofSeconds(1);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** Who asks is heard of again within that time as long as the move is wanted. */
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
   * Nobody has asked yet.
   *
   * @param children those that run
   * @param keptAhead has them keep what they would leave at their end while they go on
   * @param timer runs something after a number of milliseconds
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
   * The segment is to move; to be called again as long as it is.
   *
   * @param mayGo whether others leave it room to go now
   * @param found told of the moment, if it comes soon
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

  /** Whether it is being looked for, or was found and the segment is about to go. */
  boolean isSought() {
    return sought;
  }

  /** The segment is to be closed, for whatever reason; says whether its children keep still already. */
  boolean closing() {
    attempts++; // nobody goes on
    ahead.cutShort();
    return !held.isEmpty();
  }

  /** Nothing of the segment runs any more. */
  void closed() {
    held = List.of();
    sought = false;
  }
}
