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
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.codec.reflect.ObjectPath;
import io.supervised.spi.ChildActivation;
import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import io.supervised.workflow.Journal.Blockage;
import io.supervised.workflow.Protocol.ContinueRun;
import io.supervised.workflow.Protocol.ContinueRunInUnit;
import io.supervised.workflow.Protocol.ResumeStuckRun;
import io.supervised.workflow.Protocol.RunCommand;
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

  /** After this time, a stuck run is reported again if an operator has discarded its parked reminder. */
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

  /** Whether an earlier activation may have been told of a cancellation. */
  private boolean inboxUnread = true;

  private volatile boolean cancellationExpected;

  /** The pending operation, if this activation has scheduled it and not begun it. */
  private @Nullable Operation unattempted;

  RunDriver(Object instance, Replay.Code code, ChildContext self, Supervisor supervisor) {
    this.instance = instance;
    this.code = code;
    this.self = self;
    this.supervisor = supervisor;
    this.activation = supervisor.currentActivation().orElseThrow();
    this.values = new Values(supervisor.codec(activation.beanClass()));
  }

  Journal start(@Nullable Object input) {
    Journal journal = new Journal(input, activation.callContext());
    inboxUnread = false;
    conclude(journal, replay(self.id(), journal, null, null));
    unattempted = journal.pending();
    return journal;
  }

  /** Throws if the turn is to be rolled back. */
  void advance(Journal journal, boolean inUnit) throws Exception {
    if (journal.blockage != null && !journal.blockage.rechecked()) {
      report(journal.blockage);
      return;
    } else if (!activation.awaitCommittedUnits(UNIT_PATIENCE)) {
      self.remind(NEXT, UNIT_PATIENCE, new ContinueRun());
      return;
    }
    Operation due = due(journal);
    readInbox(journal, due != null && due.kind == Kind.AWAIT);
    boolean cancelled = cancelUnlessInDoubt(journal);
    Operation before = journal.pending();
    Replay replay = replay(
        self.id(),
        journal,
        cancelled || due == null || (due.kind == Kind.UNIT) != inUnit ? null : due,
        null);
    boolean attempted = replay.attempted;
    if (attempted) {
      replay = afterAttempt(journal, requireNonNull(due), replay);
    }
    if (attempted || journal.pending() != before) {
      unattempted = journal.pending();
    }
    if (attempted && inUnit) {
      replay.ending = null; // whoever sees the end must also see the unit at its entities
    }
    conclude(journal, replay);
  }

  /** Finds the next operation by a new replay, so the code never sees more of a step than its record. */
  private Replay afterAttempt(Journal journal, Operation step, Replay attempt) throws Exception {
    unattempted = null;
    StuckException fault = attempt.fault;
    if (attempt.rollback != null) {
      throw attempt.rollback;
    } else if (fault != null && step.kind == Kind.UNIT) {
      throw fault;
    } else if (fault != null) {
      return attempt;
    }
    readInbox(journal, false);
    journal.cancelIfRequested(now());
    return replay(self.id(), journal, null, attempt.changes);
  }

  void rolledBack(Journal journal, boolean inUnit, Throwable cause) {
    FailureReason reason = FailureReason.of(cause);
    Operation step = journal.pending();
    if (cause instanceof StuckException fault) {
      block(journal, fault);
    } else if (reason == FailureReason.RECORDED) {
      schedule(journal); // another attempt yields the exception itself
    } else if (inUnit
        && step != null
        && (reason == FailureReason.APPLICATION || REFUSALS.contains(cause.getClass()))) {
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
      journal.receive(signal);
      if (pending != null && pending.kind == Kind.AWAIT) {
        remind(now(), false);
      }
    } else if (request == RunCommand.CANCEL && journal.ending == null) {
      journal.cancellationRequested = true;
      if (cancelUnlessInDoubt(journal)) {
        schedule(journal);
      }
    } else if (request == RunCommand.RESUME && journal.ending == null) {
      if (pending != null && journal.blockage != null && !journal.blockage.rechecked()) {
        pending.attempts = 0;
      }
      unblock(journal);
      remind(now(), false);
    }
  }

  /** Makes the run look into its inbox around each step, which the mail might not overtake. For any thread. */
  void expectCancellation() {
    cancellationExpected = true;
  }

  /** For any thread. */
  OperatorConsole console() {
    return new OperatorConsole(
        new RunAccess(supervisor.entities(activation.beanClass()), inboxes(), self.id()),
        self.reminders().isEmpty(),
        this::expectCancellation);
  }

  @Nullable
  String check(byte[] exported) {
    List<?> parts = (List<?>) values.codec().decode(exported);
    StuckException fault = replay((String) parts.get(0), (Journal) parts.get(1), null, null).fault;
    return fault == null ? null : fault.getMessage();
  }

  private Replay replay(
      String id, Journal journal, @Nullable Operation due, Replay.@Nullable Changes changes) {
    Function<Field, Optional<Object>> form =
        field -> values.formOf(ObjectPath.valueOf(field, instance));
    List<Field> fields = WorkflowRules.dataFields(activation.beanClass());
    Map<Field, Optional<Object>> before =
        fields.stream().collect(Collectors.toMap(field -> field, form));
    Replay replay = new Replay(
        id, journal, new StepCaptures(values, activation.beanClass()), self, due, changes);
    activation.runInContext(
        journal.context, () -> activation.runGuarded(replay::checkAccess, () -> replay.play(code)));
    if (replay.fault == null && journal.cancelledAt == null) {
      replay.fault = fields.stream()
          .filter(field -> !form.apply(field).equals(before.get(field)))
          .findFirst()
          .map(Messages::changedField)
          .orElse(null);
    }
    if (replay.suspensionCaught) {
      Messages.logCaughtSuspension(activation.beanClass());
    }
    return replay;
  }

  private void readInbox(Journal journal, boolean beforeTimeout) {
    if (beforeTimeout
        || ((inboxUnread || cancellationExpected) && !journal.cancellationRequested)) {
      inboxes().read(journal.run, WorkflowInbox.Contents.class).ifPresent(inbox -> {
        journal.cancellationRequested |= inbox.cancelled();
        if (beforeTimeout && !(inbox.cancelled() && journal.failure == null)) {
          inbox.signals().forEach(journal::receive);
        }
      });
      inboxUnread = journal.cancellationRequested; // this turn may yet be rolled back
    }
  }

  private Entities<WorkflowInbox> inboxes() {
    return supervisor.entities(WorkflowInbox.class);
  }

  /** A call that a failover may have cut short is repeated first, or its effect would lack its compensation. */
  private boolean cancelUnlessInDoubt(Journal journal) {
    Operation due = due(journal);
    boolean inDoubt =
        due != null && due.kind == Kind.CALL && due != unattempted && journal.blockage == null;
    return !inDoubt && journal.cancelIfRequested(now());
  }

  private @Nullable Operation due(Journal journal) {
    Operation pending = journal.pending();
    return pending != null && pending.time <= now() ? pending : null;
  }

  private void conclude(Journal journal, Replay replay) {
    StuckException fault = replay.fault;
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
      Messages.logStuck(self.name(), fault);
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
