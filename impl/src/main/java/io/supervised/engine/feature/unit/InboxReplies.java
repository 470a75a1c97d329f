package io.supervised.engine.feature.unit;

import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.spi.Inbox;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Holds back the confirmation with which an {@link Inbox} ends a unit, until it has handled the reminders that were due at the
 * commit. The caller of the unit waits for all confirmations, whereas the other participants wait for none. Thread-safe.
 */
final class InboxReplies {

  private final NodeUnits node;
  private final Map<UnitId, Wait> waits = new ConcurrentHashMap<>();
  private volatile Ledger replicated = Ledger.EMPTY;
  private volatile boolean stopping;

  private record Wait(List<PendingMessage> reminders, CompletableFuture<Void> handled) {}

  InboxReplies(NodeUnits node) {
    this.node = node;
  }

  /**
   * Begins a wait. To be called once the commit of the unit is replicated.
   *
   * @param due the reminders that were due at the commit
   * @param deadline of the unit, by {@link TaskClock#nanoTime}
   */
  void committed(UnitId id, List<PendingMessage> due, long deadline) {
    // The request that waits for the confirmation has the deadline of a call.
    long nanos = Math.min(
            deadline - TaskClock.current().nanoTime(), node.claims().deadline().toNanos())
        / 2;
    if (due.isEmpty() || nanos <= 0) {
      return;
    }

    waits.put(id, new Wait(due, new CompletableFuture<>()));
    var timer = node.schedule(TimeUnit.NANOSECONDS.toMillis(nanos), () -> end(id));
    if (timer == null) {
      end(id);
    } else {
      var _ = whenHandled(id, Verdict.COMMITTED).thenRun(() -> timer.cancel(false));
      endHandled();
    }
  }

  /** Completes with the verdict, at once unless that is the commit of a unit whose wait has not ended. */
  CompletionStage<Verdict> whenHandled(UnitId id, Verdict verdict) {
    Wait wait = verdict == Verdict.COMMITTED ? waits.get(id) : null;
    return wait == null ? verdict.now() : wait.handled().thenApply(handled -> verdict);
  }

  /** Called in the order of the safe writes. */
  void written(Ledger ledger) {
    replicated = ledger;
    endHandled();
  }

  void stopping() {
    stopping = true;
    endHandled();
  }

  private void endHandled() {
    Ledger ledger = replicated;
    waits.forEach((id, wait) -> {
      if (stopping
          || ledger.terminating()
          || wait.reminders().stream()
              .flatMap(reminder -> ledger.backlog().current(reminder).stream())
              .allMatch(remaining -> remaining.attempts().isParked())) {
        end(id);
      }
    });
  }

  private void end(UnitId id) {
    Wait wait = waits.remove(id);
    if (wait != null) {
      node.execute(() -> wait.handled().complete(null));
    }
  }
}
