package io.supervised.engine.segment.hosting;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.segment.SegmentLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the states of a closing segment while its children still run, to shorten the downtime of the
 * handoff. Not thread-safe.
 */
final class PreReplication {

  /** A child whose call takes longer than this replicates its state only when it stops. */
  static final long LIMIT_MILLIS = 300;

  private final Executor executor;
  private final Scheduler timer;
  private boolean hurried;
  private @Nullable Runnable close;

  /**
   * Creates an instance without a pending close.
   *
   * @param executor runs a task on the thread that may use this object
   * @param timer does the same after a number of milliseconds
   */
  PreReplication(Executor executor, Scheduler timer) {
    this.executor = executor;
    this.timer = timer;
  }

  /** Called when the segment reopens: its next close has time to replicate again. */
  void opened() {
    hurried = false;
  }

  boolean isHurried() {
    return hurried;
  }

  /** Makes a pending or later close take effect immediately. */
  void hurry() {
    hurried = true;
    closeNow();
  }

  /**
   * Closes the segment once all states are replicated, at the latest after the limit, and immediately if there are
   * none.
   *
   * @param children starts the replication; each future completes when its save ends, with any outcome
   */
  @SuppressWarnings("ReferenceEquality")
  void begin(Supplier<List<CompletableFuture<Void>>> children, Runnable then) {
    if (close != null) {
      return; // a close is already pending
    }
    close = then;
    List<CompletableFuture<Void>> saves = hurried ? List.of() : startSaves(children);
    if (saves.stream().allMatch(CompletableFuture::isDone)) {
      closeNow();
      return;
    }
    Runnable end = () -> {
      if (close == then) {
        closeNow();
      }
    };
    var _ = CompletableFuture.allOf(saves.toArray(CompletableFuture[]::new))
        .whenComplete((all, failure) -> executor.execute(end));
    timer.after(LIMIT_MILLIS, end);
  }

  /** The close command arrives only once, so it must not be lost because a child cannot be asked. */
  private static List<CompletableFuture<Void>> startSaves(
      Supplier<List<CompletableFuture<Void>>> children) {
    try {
      return children.get();
    } catch (RuntimeException | Error failed) {
      SegmentLog.LOG.debug("no state is kept ahead of the close of a segment", failed);
      return List.of();
    }
  }

  /** Closes the segment immediately, if a close is pending. */
  void closeNow() {
    Runnable due = close;
    close = null;
    if (due != null) {
      due.run();
    }
  }
}
