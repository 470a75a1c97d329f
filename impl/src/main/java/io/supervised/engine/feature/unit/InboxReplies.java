package io.supervised.engine.feature.unit;

import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.spi.Inbox;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Holds back the confirmation with which an {@link Inbox} ends a unit, until it has handled the reminders that were due at the
 * commit. The caller of the unit waits for all confirmations, whereas the other participants wait for none. Thread-safe.
 */
final class InboxReplies {

  /** The answer to a request whose unit has committed, if the reminders are left to the next activation. It is wire format. */
  static final String LEFT_TO_SUCCESSOR = "LEFT_TO_SUCCESSOR";

  private final NodeUnits node;
  private final StateKeeper keeper;
  private final Map<UnitId, Wait> waits = new ConcurrentHashMap<>();
  private volatile Ledger replicated;
  private volatile boolean stopping;

  private record Wait(List<PendingMessage> reminders, CompletableFuture<String> answer) {}

  /** The keeper must be loaded. */
  InboxReplies(NodeUnits node, StateKeeper keeper) {
    this.node = node;
    this.keeper = keeper;
    this.replicated = keeper.ledger().get();
  }

  /** The reminders that a caller has to wait for, if its unit commits now. */
  List<PendingMessage> dueReminders(Instant now) {
    return reminders().filter(each -> each.nextAttempt() <= now.toEpochMilli()).toList();
  }

  private Stream<PendingMessage> reminders() {
    return keeper.ledger().get().backlog().all().stream().filter(PendingMessage::isReminder);
  }

  /** Begins a wait for a unit that a previous activation has applied. Its reminders may have failed there, and await a retry. */
  void committedEarlier(UnitId id, Instant now) {
    committed(
        id, reminders().filter(each -> each.time() <= now.toEpochMilli()).toList(), Long.MAX_VALUE);
  }

  /**
   * Begins a wait. To be called once the commit of the unit is replicated.
   *
   * @param due the reminders that were due at the commit
   * @param nanosLeft until the deadline of the unit, or {@link Long#MAX_VALUE} if that is unknown
   */
  void committed(UnitId id, List<PendingMessage> due, long nanosLeft) {
    // The request that waits for the confirmation has the deadline of a call.
    long nanos = Math.min(nanosLeft, node.claims().deadline().toNanos()) / 2;
    Wait wait = new Wait(due, new CompletableFuture<>());
    if (due.isEmpty() || nanos <= 0 || waits.putIfAbsent(id, wait) != null) {
      return;
    }

    var timer = node.schedule(TimeUnit.NANOSECONDS.toMillis(nanos), () -> end(id));
    if (timer == null) {
      end(id);
    } else {
      var _ = wait.answer().thenRun(() -> timer.cancel(false));
      endHandled();
    }
  }

  /** Completes with the name of the verdict or {@link #LEFT_TO_SUCCESSOR}; at once, unless the unit has committed and has a wait. */
  CompletionStage<String> answer(UnitId id, Verdict verdict) {
    Wait wait = verdict == Verdict.COMMITTED ? waits.get(id) : null;
    return wait == null ? CompletableFuture.completedStage(verdict.name()) : wait.answer();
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

  boolean isStopping() {
    return stopping;
  }

  private void endHandled() {
    Ledger ledger = replicated;
    waits.forEach((id, wait) -> {
      if (ledger.terminating()
          || wait.reminders().stream()
              .flatMap(reminder -> ledger.backlog().current(reminder).stream())
              .allMatch(remaining -> remaining.attempts().isParked())) {
        end(id);
      } else if (stopping) { // the wait stays, because its request may not have asked for it yet
        node.execute(() -> wait.answer().complete(LEFT_TO_SUCCESSOR));
      }
    });
  }

  private void end(UnitId id) {
    Wait wait = waits.remove(id);
    if (wait != null) {
      node.execute(() -> wait.answer().complete(Verdict.COMMITTED.name()));
    }
  }
}
