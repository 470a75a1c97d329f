package io.supervised.workflow;

import static java.util.Objects.requireNonNull;

import io.supervised.CallDeniedException;
import io.supervised.ChildContext;
import io.supervised.ChildFailedException;
import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.Supervisor;
import io.supervised.spi.ChildActivation;
import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import io.supervised.workflow.Journal.Blockage;
import io.supervised.workflow.Protocol.ContinueRun;
import io.supervised.workflow.Protocol.ContinueRunInUnit;
import io.supervised.workflow.Protocol.ResumeStuckRun;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.RunRecipient;
import io.supervised.workflow.Protocol.RunRequest;
import io.supervised.workflow.Protocol.SentSignal;
import java.lang.reflect.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Advances the run of one activation by one step per commit, and sets the reminder for the next. Every unfinished run
 * has that reminder, which keeps it from expiring. Used in the entity's turn, unless a method says otherwise.
 */
final class RunDriver {

  private static final String NEXT = "workflow";
  private static final String STUCK = "workflow-stuck";
  private static final Duration UNIT_PATIENCE = Duration.ofSeconds(1);
  private static final long MIN_RECHECK_MILLIS = 1_000;
  private static final long MAX_RECHECK_MILLIS = 300_000;

  /** After this time, a stuck run is reported again if a node of an earlier release has discarded its parked reminder. */
  private static final Duration REPORT_PERIOD = Duration.ofDays(1);

  /** The exceptions of the node that are an outcome of a unit. Its others are mistakes, and compensate nothing. */
  private static final Set<Class<?>> REFUSALS = Set.of(
      CallDeniedException.class,
      ChildFailedException.class,
      DuplicateValueException.class,
      IdempotencyConflictException.class,
      NoSuchChildException.class,
      RunNotActiveException.class,
      WorkflowFailure.class);

  private final Object instance;
  private final Replay.Code code;
  private final ChildContext self;
  private final Supervisor supervisor;
  private final ChildActivation activation;
  private final Values values;

  /** Whether an earlier activation may have been told of a cancellation, or a unit may have held that news up. */
  private boolean inboxUnread = true;

  private volatile boolean cancellationExpected;

  /** The name of the pending operation, if it is certain that the journal has all of its attempts. */
  private @Nullable String unattempted;

  /** Whether the replicas may still have {@link Journal#handedOff}, which a crash would leave to the next activation. */
  private boolean handOffReplicated;

  RunDriver(Object instance, Replay.Code code, ChildContext self, Supervisor supervisor) {
    this.instance = instance;
    this.code = code;
    this.self = self;
    this.supervisor = supervisor;
    this.activation = supervisor.currentActivation().orElseThrow();
    this.values = Values.of(supervisor, activation.beanClass());
  }

  Journal start(@Nullable Object input) {
    Journal journal = new Journal(input, activation.callContext());
    inboxUnread = false;
    conclude(journal, replay(self.id(), journal, null, null));
    clearDoubt(journal);
    return journal;
  }

  /** Begins an activation with its restored journal. */
  void takeOver(Journal journal) {
    if (journal.handedOff || due(journal) == null) {
      clearDoubt(journal);
    }
    handOffReplicated = journal.handedOff;
    journal.handedOff = false;
  }

  /** Ends an activation that moves or is passivated. */
  void handOff(Journal journal) {
    Operation pending = journal.pending();
    journal.handedOff = pending != null && pending.kind == Kind.CALL && inDoubt(journal) == null;
  }

  /** Throws if the turn is to be rolled back. */
  void advance(Journal journal, boolean inUnit) throws Exception {
    if (journal.needsOperator()) {
      report(requireNonNull(journal.blockage));
      return;
    } else if (!activation.awaitCommittedUnits(UNIT_PATIENCE)) {
      self.remind(NEXT, UNIT_PATIENCE, new ContinueRun());
      return;
    }
    Operation due = due(journal);
    if (handOffReplicated && due != null && !inUnit) {
      activation.replicateRestoredState();
      handOffReplicated = false;
    }
    readInbox(journal, due != null && due.kind == Kind.AWAIT);
    if (journal.needsOperator()) {
      return; // it has dropped a signal
    }
    Operation before = journal.pending();
    Replay replay = replay(
        self.id(), journal, due == null || (due.kind == Kind.UNIT) != inUnit ? null : due, null);
    boolean attempted = replay.attempts.attempted;
    if (attempted) {
      replay = afterAttempt(journal, requireNonNull(due), replay);
    }
    if (attempted || journal.pending() != before) {
      clearDoubt(journal);
    }
    if (attempted && inUnit) {
      inboxUnread = true;
      replay.ending = null; // a caller that sees the end must also see the unit at its entities
    }
    conclude(journal, replay);
  }

  /** Finds the next operation by a new replay, so the code never sees more of a step than its record. */
  private Replay afterAttempt(Journal journal, Operation step, Replay attempt) throws Exception {
    unattempted = null;
    StuckException fault = attempt.control.fault;
    if (attempt.attempts.rollback != null) {
      throw attempt.attempts.rollback;
    } else if (fault != null && step.kind == Kind.UNIT) {
      throw fault;
    } else if (fault != null) {
      return attempt;
    }
    readInbox(journal, false);
    clearDoubt(journal);
    return replay(self.id(), journal, null, attempt.attempts.changes);
  }

  void rolledBack(Journal journal, boolean inUnit, Throwable cause) {
    inboxUnread |= inUnit;
    Operation step = journal.pending();
    if (cause instanceof StuckException fault) {
      block(journal, fault);
    } else if (values.failures().isRecorded(cause)) {
      schedule(journal); // another attempt yields the exception itself
    } else if (inUnit
        && step != null
        && (values.failures().isOfApplication(cause) || REFUSALS.contains(cause.getClass()))) {
      step.attemptFailed(cause);
      step.end(State.FAILED, now());
      schedule(journal);
    } else {
      block(journal, Messages.notCommitted(step == null ? "the run" : step, cause));
    }
  }

  void receive(Journal journal, RunRequest request) {
    Operation pending = journal.pending();
    if (request instanceof SentSignal signal) {
      accept(journal, signal);
      if (pending != null && pending.kind == Kind.AWAIT) {
        remind(now(), false);
      }
    } else if (request == RunCommand.CANCEL && journal.ending == null) {
      journal.requestCancellation();
      if (!journal.isDecided()) {
        wake(journal);
      }
    } else if (request == RunCommand.RESUME && journal.ending == null) {
      if (pending != null && journal.needsOperator()) {
        pending.attempts = 0;
      }
      wake(journal);
    }
  }

  private void wake(Journal journal) {
    if (journal.needsOperator()) {
      clearDoubt(journal); // or a cancellation would repeat the step at which the run is stuck
    }
    unblock(journal);
    remind(now(), false);
  }

  /** A signal that does not fit must not fail its turn, because all later mail would wait behind it. */
  private void accept(Journal journal, SentSignal signal) {
    if (signal.isAmong(journal.signals)) {
      return;
    }
    boolean fits = signal.value() == null || journal.hasRoomFor(signal, values);
    journal.signals.add(fits ? signal : signal.withoutValue());
    if (fits) {
      return;
    } else if (journal.ending == null && !journal.cancellationRequested) {
      block(journal, Messages.signalDropped(signal.name()));
    } else {
      Messages.logSignalDropped(self.name(), signal.name());
    }
  }

  /** Makes the run look into its inbox around each step, which the mail might not overtake. For any thread. */
  void expectCancellation() {
    cancellationExpected = true;
  }

  /** For any thread. */
  OperatorConsole console() {
    return new OperatorConsole(
        new RunAccess(
            supervisor.entities(activation.beanClass()), inboxes(), self.id(), values.failures()),
        self.reminders().isEmpty(),
        this::expectCancellation);
  }

  @Nullable
  String check(byte[] exported) {
    List<?> parts = (List<?>) values.codec().decode(exported);
    StuckException fault =
        replay((String) parts.get(0), (Journal) parts.get(1), null, null).control.fault;
    return fault == null ? null : fault.getMessage();
  }

  private Replay replay(
      String id, Journal journal, @Nullable Operation due, StepCaptures.@Nullable Changes changes) {
    Function<Field, Optional<Object>> form =
        field -> values.formOf(Values.valueOf(field, instance));
    List<Field> fields = WorkflowRules.dataFields(activation.beanClass());
    Map<Field, Optional<Object>> before =
        fields.stream().collect(Collectors.toMap(field -> field, form));
    Replay replay = new Replay(
        id,
        journal,
        new StepCaptures(values, activation.beanClass()),
        self,
        supervisor.child(RunRecipient.class, self.name()),
        due,
        inDoubt(journal),
        changes);
    activation.runInContext(
        journal.context, () -> activation.runGuarded(replay::checkAccess, () -> replay.play(code)));
    if (replay.foundMovedOperations) {
      return replay(id, journal, due, changes);
    } else if (replay.control.fault == null && journal.cancelledAt == null) {
      replay.control.fault = fields.stream()
          .filter(field -> !form.apply(field).equals(before.get(field)))
          .findFirst()
          .map(Messages::changedField)
          .orElse(null);
    }
    if (replay.control.fault != null && replay.overruledCancellation) {
      journal.recordCancellation(now()); // a run that cannot complete can still be cancelled
      return replay(id, journal, null, null);
    }
    return replay;
  }

  private void readInbox(Journal journal, boolean beforeTimeout) {
    if (beforeTimeout
        || ((inboxUnread || cancellationExpected) && !journal.cancellationRequested)) {
      inboxes().read(journal.run, WorkflowInbox.Contents.class).ifPresent(inbox -> {
        journal.cancellationRequested |= inbox.cancelled();
        if (beforeTimeout || inbox.cancelled()) {
          inbox.signals().forEach(signal -> accept(journal, signal));
        }
      });
      inboxUnread = journal.cancellationRequested; // this turn may yet be rolled back
    }
  }

  private Entities<WorkflowInbox> inboxes() {
    return supervisor.entities(WorkflowInbox.class);
  }

  /** The pending call, if a crash may have cut an attempt short. */
  private @Nullable Operation inDoubt(Journal journal) {
    Operation due = due(journal);
    return due != null && due.kind == Kind.CALL && !due.name.equals(unattempted) ? due : null;
  }

  private void clearDoubt(Journal journal) {
    Operation pending = journal.pending();
    unattempted = pending == null ? null : pending.name;
  }

  private @Nullable Operation due(Journal journal) {
    Operation pending = journal.pending();
    return pending != null && pending.time <= now() ? pending : null;
  }

  private void conclude(Journal journal, Replay replay) {
    StuckException fault = replay.control.fault;
    if (fault != null) {
      block(journal, fault);
    } else if (replay.ending == null) {
      schedule(journal);
    } else {
      unblock(journal);
      journal.ending = replay.ending;
      journal.result = replay.result;
      if (replay.ending == WorkflowStatus.COMPLETED) {
        journal.failure = null;
      }
    }
  }

  private void schedule(Journal journal) {
    unblock(journal);
    Operation pending = journal.pending();
    remind(pending == null ? now() : pending.time, pending != null && pending.kind == Kind.UNIT);
  }

  private void remind(long due, boolean inUnit) {
    self.remind(
        NEXT, Instant.ofEpochMilli(due), inUnit ? new ContinueRunInUnit() : new ContinueRun());
  }

  private void block(Journal journal, StuckException fault) {
    String reason = Failure.shorten(String.valueOf(fault.getMessage()));
    Blockage before = journal.blockage;
    if (before == null) {
      Messages.logStuck(self.name(), values.failures().forLog(fault));
    }
    journal.blockage =
        new Blockage(reason, fault.mismatch, before == null ? now() : before.since());
    report(journal.blockage);
  }

  private void report(Blockage blockage) {
    activation.parkReminder(STUCK, new ResumeStuckRun(), blockage.reason());
    long backoff =
        Math.max(MIN_RECHECK_MILLIS, Math.min((now() - blockage.since()) / 2, MAX_RECHECK_MILLIS));
    remind(now() + (blockage.rechecked() ? backoff : REPORT_PERIOD.toMillis()), false);
  }

  private void unblock(Journal journal) {
    journal.blockage = null;
    self.cancelReminder(STUCK);
  }

  private long now() {
    return self.now().toEpochMilli();
  }
}
