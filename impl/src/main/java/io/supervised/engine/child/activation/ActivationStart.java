package io.supervised.engine.child.activation;

import io.supervised.Durability;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Starts an activation: creates its instance and, unless it is already stopping, starts its timers, work loop and
 * calls.
 */
record ActivationStart(
    LiveChild child,
    ChildHost host,
    LogContext log,
    @Nullable StateKeeper keeper) {

  /** Runs the code of the bean, which may block. */
  void begin() {
    if (!child.end().tryBeginStart()) {
      return;
    }
    Instance created = create();
    if (created == null) {
      child.end().finish();
      return;
    }
    Runnable rest = () -> {
      if (!activate(created)) {
        child.end().finish();
      }
    };
    var awaited = child.plan().state().awaitEntry();
    awaited.ifPresentOrElse(entry -> child.end().resumeStartAfter(entry, rest), rest);
  }

  private @Nullable Instance create() {
    try {
      child.loadArguments();
      if (keeper == null && LedgerSection.of(child.plan().state().open()) != null) {
        var _ = child.requireKeeper();
      } else if (keeper != null) {
        // First, because a termination asks for its outbox, and a new entity whether it exists.
        keeper.load();
      }
      child.life().onRecordRead();
      return child.lifecycle().create(keeper);
    } catch (Throwable failed) {
      String name = child.plan().name();
      if (failed instanceof UnreadableStateException state
          && host.rollout().relocate(name, child.bean().name(), state.version())) {
        host.problems().relocating(name, child.bean(), failed);
      } else {
        host.problems().startFailed(name, child.bean(), failed);
      }
      // By bean: one cause usually affects all of its children.
      host.failures()
          .report(
              child.bean().name(),
              "start",
              failed,
              printable -> ChildLog.LOG.startFailed(name, child.node(), child.token(), printable));
      prepareDeliveries(); // if it is terminated meanwhile, its outbox is drained
      child.end().startFailed(failed, pendingWork());
      return null;
    }
  }

  /**
   * A child that starts on demand is passivated after a failed start, and must be woken again for its reminders and
   * messages. One with idempotency keys is woken when their retention ends, because it would otherwise expire before.
   */
  private PendingWork pendingWork() {
    long retry = child.now().toEpochMilli() + Backoff.WAKE_UP.millis();
    try {
      if (child.bean().policy().onDemand().isEmpty()) {
        return PendingWork.NONE;
      }
      Snapshot record = child.plan().state().open();
      host.partFactories().forEach(feature -> feature.unattended(child.plan().name(), record));
      PendingWork work = PendingWork.of(record);
      long retained =
          host.deliveries().keysPreventExpiryUntil(child.bean(), () -> Ledger.keysOf(record));
      return work.isNone() && retained > child.now().toEpochMilli()
          ? new PendingWork(Math.max(retained, retry), 0, 0)
          : work.notBefore(retry);
    } catch (RuntimeException | Error unknown) {
      // The record may be in a unit of work, so no deletion may precede the next start.
      boolean passes =
          FailureReason.OUTAGE.hasCaused(unknown) && !FailureReason.LOST_ROW.hasCaused(unknown);
      return new PendingWork(retry, 0, 0, passes);
    }
  }

  /** Returns false if the activation is already stopping. */
  private boolean activate(Instance created) {
    SupervisedBean bean = child.bean();
    host.problems().started(child.plan().name());
    child.attachInstance(created);
    host.partFactories().forEach(feature -> feature.loaded(child));
    prepareDeliveries();
    boolean active = child.end().tryActivate(() -> {
      host.listener().started(child);
      child.timers().begin(host.startedAt());
      schedulePeriodicSave();
      host.workLoop(bean)
          .filter(any -> !child.isTerminating())
          .ifPresent(method -> new WorkLoop(child, host, log, created, method).start());
    });
    if (active) {
      child.parts().forEach(ActivationPart::activated);
      host.resumeCalls(child);
      child.usedLedger().ifPresent(ledger -> ledger.scheduler().saveSoon());
      // A newer state may have arrived meanwhile.
      child.state().ifPresent(StateOperations::reloadIfOutdated);
      host.listener().callable(child);
    }
    return active;
  }

  /**
   * Deliveries resume after the first write: the previous writer may have died when only some members had the record.
   */
  private void prepareDeliveries() {
    if (child.currentLedger().backlog().size() > 0 || child.isTerminating()) {
      var _ = child.ledger();
    }
  }

  private void schedulePeriodicSave() {
    if (keeper != null && keeper.rules().durability() == Durability.EVERY) {
      child.timers().saveEvery(keeper.rules().interval(), keeper);
    }
  }
}
