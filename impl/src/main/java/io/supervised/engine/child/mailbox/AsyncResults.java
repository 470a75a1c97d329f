package io.supervised.engine.child.mailbox;

import io.supervised.engine.base.thread.TaskClock;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks the stages that an instance has returned and not yet completed, which count as work in progress. Thread-safe. */
public final class AsyncResults {
  private static final long CHECK_NANOS = 20_000_000;

  /**
   * The time at which each stage was returned; null before the first. The keys are weak, because an unreachable stage can never complete.
   */
  private @Nullable Map<CompletionStage<?>, Long> pending;

  private int heldReplies;

  /** Since when it has held replies without interruption. */
  private long heldSince;

  public void add(CompletionStage<?> result) {
    // A minimal stage, as from completedStage(), throws from isDone().
    if (result instanceof CompletableFuture<?> future
        && future.toCompletableFuture().isDone()) {
      return;
    }
    register(result);
    var _ = result.whenComplete((value, thrown) -> unregister(result));
  }

  private synchronized void register(CompletionStage<?> result) {
    if (pending == null) { // most children never return a stage
      pending = new WeakHashMap<>();
    }
    pending.put(result, System.nanoTime());
  }

  private synchronized void unregister(CompletionStage<?> result) {
    if (pending != null) {
      pending.remove(result);
      notifyAll();
    }
  }

  /** Counts a reply that waits after the turn of its call, for replication or for the participants of a unit. */
  public synchronized void countHeld(int change) {
    if (heldReplies == 0) {
      heldSince = System.nanoTime();
    }
    heldReplies += change;
    assert heldReplies >= 0;
  }

  /** Whether it has held replies for at least the given time. */
  public synchronized boolean holdsRepliesFor(long nanos) {
    return heldReplies > 0 && System.nanoTime() - heldSince >= nanos;
  }

  private synchronized boolean hasPending() {
    return count() + heldReplies > 0;
  }

  /** The number of stages that the bean has returned. */
  public synchronized int count() {
    return pending == null ? 0 : pending.size();
  }

  /** Waits until none is pending, for as long as the condition holds. */
  public void await(BooleanSupplier keepWaiting) throws InterruptedException {
    while (hasPending() && keepWaiting.getAsBoolean()) {
      awaitChange();
    }
  }

  private synchronized void awaitChange() throws InterruptedException {
    if (hasPending()) {
      TaskClock.current().timedWait(this, CHECK_NANOS);
    }
  }

  /** Whether a stage has been pending for at least the given time. */
  public synchronized boolean hasPendingFor(long nanos) {
    return pending != null
        && pending.values().stream().anyMatch(since -> System.nanoTime() - since >= nanos);
  }
}
