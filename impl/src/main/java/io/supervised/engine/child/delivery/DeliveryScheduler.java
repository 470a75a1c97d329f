package io.supervised.engine.child.delivery;

import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.commit.CheckpointReplication;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Attempts;
import io.supervised.engine.child.ledger.Backlog;
import io.supervised.engine.child.ledger.BacklogPage;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.state.StateWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.PendingWork;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the deliveries of one activation once they are replicated and due, and commits ledger changes that no call
 * commits. Thread-safe.
 */
public final class DeliveryScheduler {

  /** Bounds the effect of a step of the wall clock. */
  private static final long MAX_WAIT_MILLIS = 60_000;

  private final HostedChild child;
  private final DeliveryContext context;
  private final NodeDeliveries node;

  private final StateKeeper keeper;
  private final OutboxRelay relay;
  private final ChildLedger owner;
  private final AtomicBoolean pollRequested = new AtomicBoolean();
  private final AtomicBoolean unsaved = new AtomicBoolean();
  private final AtomicBoolean saveQueued = new AtomicBoolean();
  private final AtomicBoolean reminderQueued = new AtomicBoolean();
  private volatile Ledger replicated = Ledger.EMPTY;

  /** The messages that the previous activation may have sent. Nothing is sent until these are marked as in doubt. */
  private volatile List<PendingMessage> inherited;

  private long timerDue = PendingWork.NEVER;
  private @Nullable ScheduledFuture<?> timer;
  private boolean ended;

  DeliveryScheduler(
      HostedChild child,
      DeliveryContext context,
      StateKeeper keeper,
      NodeDeliveries node,
      ChildLedger owner,
      List<PendingMessage> inherited) {
    this.inherited = inherited;
    this.child = child;
    this.context = context;
    this.node = node;
    this.keeper = keeper;
    this.owner = owner;
    this.relay = new OutboxRelay(child, owner, node, this::pollSoon);
  }

  /** Commits the ledger between two calls. */
  public void saveSoon() {
    unsaved.set(true);
    pollSoon();
  }

  /** Called in the order of the writes. Does not block. */
  public void written(Ledger ledger, WriteOutcome outcome) {
    if (!outcome.isSafe()) {
      later(this::saveSoon);
      return;
    }
    replicated = ledger;
    if (ledger.backlog().size() > 0 || ledger.terminating() || ledger.backlog().page() != null) {
      pollSoon(); // a child with receipts alone needs no polling
    }
  }

  public Ledger replicated() {
    return replicated;
  }

  public synchronized void clockChanged() {
    cancelTimer();
    pollSoon();
  }

  private void pollSoon() {
    if (pollRequested.compareAndSet(false, true)) {
      node.threads.callbacks().execute(this::poll);
    }
  }

  private void poll() {
    pollRequested.set(false);
    long now = node.clock().millis();
    Ledger ledger = replicated;
    long nextLocal = child.isNodeLeaving() ? PendingWork.NEVER : timeOf(ledger.nextLocal());
    long nextRetry = timeOf(ledger.backlog().heads(Attempts.RELEASED + 1).findFirst());
    boolean remind = nextLocal <= now;
    boolean retry = nextRetry <= now;
    synchronized (this) {
      if (ended || !child.isRunning()) {
        return;
      }
      setTimer(
          Math.min(retry ? PendingWork.NEVER : nextRetry, remind ? PendingWork.NEVER : nextLocal),
          now);
    }
    if (ledger.terminating()) {
      context.ending().stopLoop();
    }
    if (ledger.terminating() && !ledger.isFinished()) {
      context.reportEnding();
    }
    if (inherited.isEmpty()) {
      relay.sendReleased(ledger.backlog());
    }
    if ((retry
            || unsaved.get()
            || relay.hasResults()
            || ledger.isFinished()
            || ledger.isEndDue()
            || needsPaging(ledger))
        && saveQueued.compareAndSet(false, true)) {
      var _ = MailboxTask.submitSave(child, false, this::save)
          .thenAccept(done -> release(saveQueued, done));
    }
    if (remind && reminderQueued.compareAndSet(false, true)) {
      child.enqueue(
          new ReminderRun(child, context, owner, node, fired -> release(reminderQueued, fired)));
    }
  }

  private static long timeOf(Optional<PendingMessage> entry) {
    return entry.map(PendingMessage::nextAttempt).orElse(PendingWork.NEVER);
  }

  /** Allows the next task of a kind: at once if the last one has made progress, and otherwise after a pause. */
  private void release(AtomicBoolean queued, boolean progress) {
    if (progress) {
      queued.set(false);
      pollSoon();
    } else {
      later(() -> release(queued, true));
    }
  }

  /** Runs in the child's turn. */
  private CompletionStage<Boolean> save() {

    if (!context.awaitsStage() && unsaved.getAndSet(false) && keeper.savepoint() == null) {
      unsaved.set(true);
    }
    boolean saved = !unsaved.get();
    List<PendingMessage> inDoubt = inherited;
    CompletableFuture<WriteOutcome> write = relay.record(
        node.clock().millis(),
        results -> keeper.amend(ledger -> ledger
            .with(backlog -> backlog.updateAll(inDoubt.stream(), PendingMessage::inDoubt))
            .with(results)));
    inherited = List.of();
    if (keeper.ledger().get().isEndDue()) {
      write = keeper.amend(owner.events().owedEnd(keeper.ledger().get()));
    }
    if (needsPaging(keeper.ledger().get()) && !repage()) {
      return CompletableFuture.completedStage(false);
    }
    return write.thenCompose(outcome -> outcome.isSafe() && replicated.isFinished()
        ? context.requestTermination()
        : CompletableFuture.completedStage(saved && outcome.isSafe()));
  }

  /** A state row must hold the whole ledger, because it commits without the data grid. */
  private boolean needsPaging(Ledger ledger) {
    return BacklogPage.isOutdatedFor(ledger.backlog())
        && (ledger.backlog().page() != null || !child.bean().hasTransactionalState());
  }

  /** Gives the backlog a new page, or returns it to the record. Blocks; false if a write has failed. */
  private boolean repage() {
    CheckpointReplication writes = keeper.replication();
    StateWriter pages = child.plan().state();
    try {
      writes.writeAndAwait(); // no member may still need the page in the other slot
      Backlog saved = keeper.ledger().read(keeper.checkpoint()).backlog();
      BacklogPage page = BacklogPage.isNeededFor(saved) && !child.bean().hasTransactionalState()
          ? BacklogPage.of(saved)
          : null;
      if (page != null) {
        writes.await(pages.writePage(page.slot(), page.bytes()).toCompletableFuture());
      }
      writes.await(keeper.amend(ledger -> ledger.with(backlog -> backlog.basedOn(page))));
      if (page == null && saved.page() != null) {
        BacklogPage.SLOTS.forEach(slot -> pages.writePage(slot, new byte[0]));
      }
      return page != null || saved.page() != null;
    } catch (OutcomeUnknownException unconfirmed) {
      LedgerLog.LOG.debugf(
          unconfirmed, "child '%s' writes its page later", child.plan().name());
      return false;
    }
  }

  private void setTimer(long due, long now) {
    if (due < timerDue) {
      cancelTimer();
      timerDue = due;
      timer = node.threads.trySchedule(this::clockChanged, Math.min(due - now, MAX_WAIT_MILLIS));
    }
  }

  private void cancelTimer() {
    timerDue = PendingWork.NEVER;
    if (timer != null) {
      timer.cancel(false);
    }
  }

  private void later(Runnable task) {
    var _ = node.threads.trySchedule(task, Backoff.FAILURE.millis());
  }

  /** Gives up the entries of a child that another caller has terminated. Messages remain only for an operator, and get a last attempt. */
  void drain(Backlog removed) {
    relay.drain(removed);
    if (removed.size() > removed.outgoing()) {
      LedgerLog.LOG.remindersDeleted(child.plan().name());
    }
  }

  /**
   * The next activation continues from the record. A terminated child has none, so its outbox is drained from memory,
   * unless its entity was never created.
   */
  public synchronized void end() {
    ended = true;
    cancelTimer();
    Ledger saved = keeper.ledger().read(keeper.checkpoint());
    // A termination aborts the unit of work that it overtakes.
    Backlog last = (context.isLocked() || !saved.units().isEmpty() ? replicated : saved).backlog();
    boolean losesReminders = Ledger.losesReminders(keeper.checkpoint());
    if ((last.outgoing() > 0 || losesReminders) && !context.creation().isPending()) {
      Consumer<Boolean> giveUp = terminated -> {
        if (terminated) {
          relay.drain(last);
        }
        if (terminated && losesReminders) {
          LedgerLog.LOG.remindersDeleted(child.plan().name());
        }
      };
      var _ = child.plan().state().isTerminated().thenAcceptAsync(giveUp, node.threads.callbacks());
    }
  }
}
