package io.supervised.engine.child;

import io.supervised.engine.commit.StateKeeper;
import io.supervised.engine.ledger.Ledger;
import io.supervised.engine.ledger.PendingMessage;
import io.supervised.engine.state.PendingWork;
import io.supervised.engine.state.Snapshot;
import io.supervised.engine.state.WriteOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Starts the deliveries of one activation once they are replicated and due, and commits ledger changes that no call commits. Thread-safe. */
final class DeliveryScheduler {
  private static final long RETRY_MILLIS = 100;

  /** Bounds the effect of a step of the wall clock. */
  private static final long LONGEST_WAIT_MILLIS = 60_000;

  private final LiveChild child;
  private final ChildHost host;
  private final StateKeeper keeper;
  private final OutboxRelay relay;
  private final AtomicReference<@Nullable Snapshot> replicated = new AtomicReference<>();
  private final AtomicBoolean pollRequested = new AtomicBoolean();
  private final AtomicBoolean unsaved = new AtomicBoolean();
  private final AtomicBoolean saveQueued = new AtomicBoolean();
  private final AtomicBoolean reminderQueued = new AtomicBoolean();
  private volatile boolean started;
  private long nextReminder = PendingWork.NEVER;
  private long timerDue = PendingWork.NEVER;
  private @Nullable ScheduledFuture<?> timer;
  private boolean ended;

  DeliveryScheduler(LiveChild child, ChildHost host, StateKeeper keeper) {
    this.child = child;
    this.host = host;
    this.keeper = keeper;
    this.relay = new OutboxRelay(child, host.deliveries(), this::pollSoon);
  }

  /** Commits the ledger between two calls. */
  void saveSoon() {
    unsaved.set(true);
    pollSoon();
  }

  /** Called in the order of the writes. Does not block. */
  void written(Snapshot checkpoint, WriteOutcome outcome) {
    if (!outcome.isSafe()) {
      later(this::saveSoon);
    } else if (started || !PendingWork.of(checkpoint).isNone()) {
      started = true; // a child with receipts alone needs no polling
      replicated.set(checkpoint);
      pollSoon();
    }
  }

  synchronized void clockChanged() {
    cancelTimer();
    pollSoon();
  }

  private void pollSoon() {
    if (pollRequested.compareAndSet(false, true)) {
      host.threads().callbacks().execute(this::poll);
    }
  }

  private void poll() {
    pollRequested.set(false);
    long now = host.deliveries().clock().millis();
    List<PendingMessage> due;
    boolean remind;
    synchronized (this) {
      if (ended || !child.isRunning()) {
        return;
      }
      Snapshot record = replicated.getAndSet(null);
      if (record != null) {
        Ledger ledger = Ledger.of(record);
        nextReminder = ledger
            .nextReminder()
            .map(reminder -> reminder.attempts().next())
            .orElse(PendingWork.NEVER);
        relay.update(ledger.outbox());
      }
      due = relay.takeDue(now);
      remind = nextReminder <= now;
      setTimer(Math.min(relay.nextAttempt(), remind ? PendingWork.NEVER : nextReminder), now);
    }
    due.forEach(relay::send);
    if ((unsaved.get() || relay.hasResults()) && saveQueued.compareAndSet(false, true)) {
      var unused = SaveStateTask.submit(child, false, this::save)
          .thenAccept(done -> release(saveQueued, done));
    }
    if (remind && reminderQueued.compareAndSet(false, true)) {
      child.take(new ReminderRun(child, host, fired -> release(reminderQueued, fired)));
    }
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
    // A pending stage commits its own changes when it completes, and may be halfway through them.
    boolean wait =
        child.calls().hasStagesOutsideTurn() && host.workLoop(child.bean()).isEmpty();
    if (!wait && unsaved.getAndSet(false) && keeper.savepoint() == null) {
      unsaved.set(true);
    }
    boolean saved = !unsaved.get();
    CompletableFuture<WriteOutcome> write = keeper.amend(relay.takeResults());
    return write.thenApply(outcome -> saved && outcome.isSafe());
  }

  private void setTimer(long due, long now) {
    if (due < timerDue) {
      cancelTimer();
      timerDue = due;
      timer = schedule(this::clockChanged, Math.min(due - now, LONGEST_WAIT_MILLIS));
    }
  }

  private void cancelTimer() {
    timerDue = PendingWork.NEVER;
    if (timer != null) {
      timer.cancel(false);
    }
  }

  private void later(Runnable task) {
    var unused = schedule(task, RETRY_MILLIS);
  }

  private @Nullable ScheduledFuture<?> schedule(Runnable task, long millis) {
    try {
      return host.threads().later(task, millis);
    } catch (RejectedExecutionException nodeStopped) {
      return null;
    }
  }

  /** The next activation continues from the record. A terminated child has none, so its outbox is drained from memory. */
  synchronized void end() {
    ended = true;
    cancelTimer();
    Snapshot last = keeper.checkpoint();
    if (PendingWork.of(last).messages() > 0) {
      var unused = child
          .plan()
          .state()
          .isTerminated()
          .thenAcceptAsync(
              terminated -> {
                if (terminated) {
                  relay.drain(Ledger.of(last).outbox());
                }
              },
              host.threads().callbacks());
    }
  }
}
