package io.supervised.engine.child.activation;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.child.state.WriteOutcome;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Takes the checkpoints for which the work loops of a node ask, and reports a loop that loses its changes for lack of them. Thread-safe. */
final class LoopCheckpoints {

  /** The beans that take checkpoints, or have received that advice. */
  private final Set<Class<?>> informed = ConcurrentHashMap.newKeySet();

  /** Blocks until the state of a child is as durable as after a call, or throws. */
  void take(LiveChild child) {
    StateKeeper keeper = child.keeper();
    if (keeper == null) {
      return;
    }
    informed.add(child.bean().type());
    String name = child.plan().name();
    AtomicBoolean taken = new AtomicBoolean();
    CompletableFuture<CompletableFuture<WriteOutcome>> snapshot = new CompletableFuture<>();
    // A completion also gets its turn while the mailbox is full, on hold or closed.
    child.calls().complete(() -> snapshotUnlessTaken(child, keeper, taken, snapshot), false);
    try {
      WriteOutcome outcome = Waits.get(Waits.get(snapshot));
      if (!outcome.isSafe()) {
        throw WorkLog.LOG.checkpointFailed(name, outcome.description(), null);
      }
    } catch (InterruptedException stop) {
      if (!taken.compareAndSet(false, true)) {
        // The loop must not change its fields during the snapshot.
        var _ = Waits.join(snapshot.handle((write, failure) -> name));
      }
      Thread.currentThread().interrupt();
      throw WorkLog.LOG.checkpointFailed(name, "the thread was interrupted", stop);
    } catch (ExecutionException failed) {
      throw WorkLog.LOG.checkpointFailed(name, Thrown.text(failed), failed.getCause());
    }
  }

  private static void snapshotUnlessTaken(
      LiveChild child,
      StateKeeper keeper,
      AtomicBoolean taken,
      CompletableFuture<CompletableFuture<WriteOutcome>> snapshot) {
    if (taken.compareAndSet(false, true)) {
      try {
        // A call that sets a reminder or sends a message is replicated whatever the durability.
        snapshot.complete(keeper.commitBetweenCalls(child.usedLedger().isPresent()));
      } catch (Exception | Error failed) {
        snapshot.completeExceptionally(failed);
      }
    }
  }

  /** Called after a crash, when the loop and all calls have ended. Takes a snapshot. */
  void reportIfDiscarded(LiveChild child, Method loop, StateKeeper keeper) {
    Class<?> bean = child.bean().type();
    if (child.bean().state().isPresent()
        && !informed.contains(bean)
        && keeper.hasChangedState()
        && informed.add(bean)) {
      WorkLog.LOG.loopStateDiscarded(
          child.plan().name(), loop.getName(), child.bean().name());
    }
  }
}
