package io.supervised.workflow;

import static io.supervised.workflow.JournalCursor.ALL;
import static java.util.Objects.requireNonNull;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.spi.Failures;
import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import io.supervised.workflow.Protocol.RunMail;
import io.supervised.workflow.Protocol.RunRecipient;
import io.supervised.workflow.Protocol.SentSignal;
import io.supervised.workflow.StepCaptures.Changes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One invocation of a workflow's code against its journal. It ends after it has attempted the step that is due, at an
 * operation that has to wait, at a fault, or with the run. No step runs, and no run ends, while a recorded operation is
 * unvisited, apart from a {@linkplain Operation#premature premature} one.
 */
final class Replay implements Steps {

  private static final Duration LONGEST = ChronoUnit.CENTURIES.getDuration();

  /** The method {@code run} of an instance. */
  interface Code {
    @Nullable
    Object run(Steps steps, @Nullable Object input);
  }

  /** Code that runs after the method: a compensation, or a clean-up, which also follows a result. */
  private record Epilogue(Runnable code, boolean isCompensation) {}

  private final String id;
  private final Journal journal;
  private final JournalCursor cursor;
  private final Cancellation cancellation;
  private final ReplayedValues values;
  private final StepCaptures captures;
  private final ChildContext self;
  private final Child<RunRecipient> recipient;
  private final Failures failures;

  /** The pending operation, if it may run or time out. */
  private final @Nullable Operation due;

  private final Set<String> names = new HashSet<>();
  private final Map<String, Boolean> guards = new HashMap<>();
  private final Deque<Epilogue> epilogues = new ArrayDeque<>();
  private volatile @Nullable Thread thread = Thread.currentThread();
  private @Nullable Operation running;

  /** The last failed step, unless the code has continued with another operation. */
  private @Nullable Operation lastFailed;

  private boolean suspended;

  /** Whether a step has changed a captured object, which a cancelled run tolerates because its result is discarded. */
  private boolean lostChange;

  /** The status with which the run ends after its epilogues; null while the method runs. */
  private @Nullable WorkflowStatus outcome;

  /** Whether the fault is due to a recorded operation that the code has not reached. */
  private boolean missed;

  /** Whether the epilogues run only to show which recorded operations they reach. */
  private boolean probing;

  // The findings, for the driver.
  volatile @Nullable StuckException fault;

  @Nullable
  WorkflowStatus ending;

  @Nullable
  Object result;

  @Nullable
  Exception rollback;

  @Nullable
  Changes changes;

  /** Whether a fault would be due to a result that has overruled the cancellation. */
  boolean overruledCancellation;

  /** Whether the journal has changed, so that another replay may fit it. */
  boolean foundMovedOperations;

  boolean attempted;

  /** The changes are those that the previous replay has found. */
  Replay(
      String id,
      Journal journal,
      StepCaptures captures,
      ChildContext self,
      Child<RunRecipient> recipient,
      @Nullable Operation due,
      @Nullable Operation inDoubt,
      @Nullable Changes changes) {
    this.id = id;
    this.journal = journal;
    this.cursor = new JournalCursor(journal);
    this.values = new ReplayedValues(captures.values(), this::stop);
    this.captures = captures;
    this.self = self;
    this.recipient = recipient;
    this.failures = captures.values().failures();
    this.due = due;
    this.changes = changes;
    this.cancellation = new Cancellation(journal, cursor, inDoubt);
  }

  // ---- the run as a whole

  Replay play(Code code) {
    try {
      ExpectedType input = WorkflowRules.inputOf(captures.workflowClass());
      Throwable thrown =
          invoke(() -> result = code.run(this, values.load("the input", journal.input, input)));
      if (cancellation.decidesOutcome(thrown, lostChange || hasCompensation())) {
        requireVisited("the cancellation", cancellation.position());
        journal.recordCancellation(now());
        finish(WorkflowStatus.CANCELLED, null);
      } else if (hasFailedInMovedStep()) {
        finish(WorkflowStatus.FAILED, null);
      } else if (thrown instanceof WorkflowFailure failure) {
        if (journal.failure == null) {
          requireVisited("a WorkflowFailure", ALL);
          journal.failure = Failure.of(failure.step().orElse(null), failure);
        }
        finish(WorkflowStatus.FAILED, null);
      } else if (thrown != null) {
        values.checkCast(thrown);
        missed = cursor.firstMissed(ALL) != null;
        if (!missed) {
          cursor.trailing().forEach(cleanUp -> cleanUp.unwound = true);
        }
        throw stop(Messages.unexpected(thrown, missed));
      } else {
        if (journal.failure != null && !journal.isCompleting()) {
          requireVisited("its end", ALL);
        }
        overruledCancellation = journal.isCancelling();
        finish(WorkflowStatus.COMPLETED, values.store("the run", result, false));
      }
    } catch (Suspension unfinished) {
      result = null;
      if (missed) {
        findMovedOperations();
      }
    } finally {
      thread = null;
    }
    return this;
  }

  /**
   * Marks the operations that earlier code has recorded in the method, as in a {@code finally} block, and that this code
   * has in an epilogue. No step runs meanwhile.
   */
  private void findMovedOperations() {
    StuckException mismatch = fault;
    Operation pending = journal.pending();
    boolean onlyReordered = pending != null && !cursor.unvisited().contains(pending);
    probing = true;
    for (Epilogue epilogue : epilogues) {
      List<Operation> reached = new ArrayList<>(cursor.unvisited());
      fault = null;
      suspended = false;
      try {
        epilogue.code().run();
      } catch (Throwable _) {
        // It ends at the first operation without a result. The next replay reports any other cause.
      }
      reached.removeAll(new HashSet<>(cursor.unvisited()));
      for (Operation moved : reached) {
        if (!moved.premature && (onlyReordered || journal.mayStemFromMethod(moved))) {
          moved.premature = true;
          moved.unwound = epilogue.isCompensation();
          moved.state = moved.state == State.CANCELLED ? State.PENDING : moved.state;
          foundMovedOperations = true;
        }
      }
    }
    fault = mismatch;
  }

  private boolean hasFailedInMovedStep() {
    return journal.failedStep().filter(step -> step.premature).isPresent();
  }

  /** Returns what the application's code has thrown. Its outcome does not count after a suspension. */
  private @Nullable Throwable invoke(Runnable code) {
    Throwable thrown = null;
    try {
      code.run();
    } catch (Throwable any) {
      thrown = any;
    }
    if (suspended || fault != null) {

      throw suspend();
    }
    return thrown;
  }

  private boolean hasCompensation() {
    return epilogues.stream().anyMatch(Epilogue::isCompensation);
  }

  private void finish(WorkflowStatus status, @Nullable Object storedResult) {
    outcome = status;
    result = storedResult;
    if (status == WorkflowStatus.COMPLETED) {
      epilogues.removeIf(Epilogue::isCompensation);
    }
    Set<String> ofRun = epilogues.isEmpty() ? Set.of() : Set.copyOf(names);
    for (Epilogue epilogue : epilogues) {
      overruledCancellation = false;
      lastFailed = null;
      Throwable thrown = invoke(epilogue.code());
      if (thrown != null) {
        stopAtCleanUp(thrown, ofRun);
      }
    }
    requireVisited("its end", ALL);
    if (status == WorkflowStatus.COMPLETED) {
      requireNotCleanedUp("its end", cursor.firstUnwound());
    }
    journal.operations.stream()
        .filter(each -> each.state == State.PENDING)
        .forEach(each -> each.end(State.REMOVED, now()));
    ending = status;
  }

  private boolean inMethod() {
    return outcome == null && !probing;
  }

  /**
   * The step that has caused the exception runs again when the run is resumed, unless the method has seen its failure.
   * Returns only if that failure is the run's own, because earlier code had the step in its method.
   */
  private void stopAtCleanUp(Throwable thrown, Set<String> ofRun) {
    // A handler may have exchanged the failure for another, which cannot name its cause.
    Optional<Operation> failed = journal
        .failedStepOf(thrown)
        .or(() -> Optional.ofNullable(lastFailed).filter(step -> thrown instanceof WorkflowFailure))
        .filter(step -> !ofRun.contains(step.name));
    if (failed.isPresent() && failed.equals(journal.failedStep())) {
      return;
    } else if (cursor.firstMissed(ALL) == null
        || failed.filter(Operation::mayStemFromFinally).isPresent()) {
      failed.ifPresent(journal::reopen);
    }
    throw stop(Messages.cleanUpFailed(thrown));
  }

  // ---- operations

  @Override
  public String id() {
    return id;
  }

  @Override
  public <T extends @Nullable Object> T call(String name, Retry retry, Step<T> body) {
    Operation step = reach(Kind.CALL, name, Duration.ZERO, null);
    if (step.state == State.DONE && step.withoutResult) {
      throw stop(Messages.noResult(step));
    }
    checkCode(step, requireNonNull(body, "body"));
    step.withoutResult = false;
    return outcomeOf(step, requireNonNull(retry, "retry"), body, body);
  }

  @Override
  public void run(String name, Retry retry, VoidStep body) {
    requireNonNull(body, "body");
    Operation step = reach(Kind.CALL, name, Duration.ZERO, null);
    checkCode(step, body);
    step.withoutResult |= step.state == State.PENDING;
    this.<@Nullable Void>outcomeOf(step, requireNonNull(retry, "retry"), body, key -> {
      body.run(key);
      return null;
    });
  }

  /** Stops the run before a step that would count as done although a future of it can still fail. */
  private void checkCode(Operation step, Object body) {
    String discarded = step.state == State.PENDING ? siteOf(body).discarded() : null;
    if (discarded != null && !Acceptance.DISCARDED_FUTURE.isIn(captures.workflowClass())) {
      throw stop(Messages.discardedFuture(step, discarded));
    }
  }

  private StepSite siteOf(Object body) {
    StepSite site = StepSite.of(body);
    if (site.unreadable() != null && !Acceptance.UNREADABLE_CLASS.isIn(captures.workflowClass())) {
      throw stop(Messages.unreadableClass(site.unreadable()));
    }
    return site;
  }

  @Override
  public <T extends @Nullable Object> T unit(String name, Callable<T> body) {
    requireNonNull(body, "body");
    return this.<T>outcomeOf(
        reach(Kind.UNIT, name, Duration.ZERO, null), Retry.NEVER, body, key -> body.call());
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // the body has returned the value
  private <T extends @Nullable Object> T outcomeOf(
      Operation step, Retry retry, Object lambda, Step<T> body) {
    if (step.state == State.PENDING) {
      if (step == due) {
        attempt(step, retry, body);
      }
      throw suspend();
    }
    checkChanges(step, body);
    if (step.state == State.FAILED) {
      lastFailed = step;
      throw new WorkflowFailure(requireNonNull(step.failure));
    }
    return (T) values.load(
        step,
        step.value,
        step.value instanceof byte[] ? siteOf(lambda).result() : ExpectedType.ANY);
  }

  private void attempt(Operation step, Retry retry, Step<?> body) {
    Supplier<Changes> changed = captures.watch(step, body);
    attempted = true;
    running = step;
    Throwable thrown = invoke(() -> runBody(step, retry, body));
    if (thrown != null) {
      throw stop(Messages.unexpected(thrown, false));
    }
    changes = changed.get();
  }

  private void runBody(Operation step, Retry retry, Step<?> body) {
    try {
      Object value = body.run(journal.keyOf(step));
      continueOrSuspend();
      step.value = values.store(step, value, true);
      step.attempts++;
      step.failure = null;
      step.end(State.DONE, now());
    } catch (Exception failed) {
      continueOrSuspend();
      values.checkCastInStep(failed);
      attemptFailed(step, retry, failed);
    } finally {
      running = null;
    }
  }

  private void attemptFailed(Operation step, Retry retry, Exception failed) {
    if (!self.isActive()) {
      rollback = Messages.interrupted(step); // the node may have interrupted the step
    } else if (step.kind == Kind.UNIT) {
      // The node would take it for an outage, and repeat the unit for ever.
      rollback = Failure.imitatesOutage(failed, failures)
          ? new WorkflowFailure(Failure.of(step.name, failed))
          : failed;
    } else if (Failure.isRefusal(failed, failures)) {
      step.time = after(step.refused(failed));
      if (step.refusals == Operation.AFTER_REFUSAL.attempts()) {
        Messages.logRefused(self.name(), step, failures.forLog(failed));
      }
    } else {
      step.attemptFailed(failed);
      if (Failure.unwrap(failed) instanceof WorkflowFailure) {
        step.end(State.FAILED, now());
      } else if (step.attempts >= retry.attempts()) {
        Messages.logLastAttempt(self.name(), step, failures.forLog(failed));
        step.end(State.FAILED, now());
      } else {
        step.time = after(retry.delayAfter(step.attempts));
      }
    }
  }

  private void checkChanges(Operation step, Step<?> body) {
    if (changes != null && changes.step() == step) {
      captures.lost(changes, body).ifPresent(type -> {
        lostChange = true;
        if (!journal.isCancelling()) {
          throw stop(Messages.changedCapture(step, type));
        }
      });
    }
  }

  @Override
  public void postpone(Duration delay) {
    continueOrSuspend();
    if (running == null || running.kind != Kind.CALL) {
      throw misuse(Messages.misplaced("postpone", "outside the body of a call or run step"));
    } else if (delay.compareTo(Duration.ZERO) > 0) {
      running.time = after(delay);
      throw suspend();
    }
  }

  @Override
  public void sleep(String name, Duration time) {
    Operation sleep = reach(Kind.SLEEP, name, time, null);
    if (sleep.state == State.PENDING) {
      endIfDue(sleep, State.DONE);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // the signal has accepted it
  public <T> Optional<T> await(String name, Signal<T> signal, Duration timeout) {
    Operation wait = reach(Kind.AWAIT, name, timeout, signal.name());
    if (wait.state == State.PENDING) {
      wait.value = journal.take(signal.name());
      if (wait.value == null) {
        endIfDue(wait, State.TIMED_OUT);
      } else {
        wait.end(State.DONE, now());
      }
    }
    Object value = values.load(wait, wait.value, ExpectedType.ANY);
    if (value != null && !signal.accepts(value)) {
      throw stop(Messages.unreadable(wait, Messages.invalidSignal(signal)));
    }
    return Optional.ofNullable((T) value);
  }

  @Override
  public Callback callback(Signal<Boolean> signal, String key) {
    WorkflowRules.checkName(key);
    return new Callback(
        recipient, new RunMail(journal.run, new SentSignal(signal.name(), key, true)));
  }

  private void endIfDue(Operation wait, State state) {
    if (wait != due) {
      throw suspend();
    }
    wait.end(state, now());
  }

  @Override
  public void onFailure(Runnable compensation) {
    register("onFailure", new Epilogue(compensation, true));
  }

  @Override
  public void onEnd(Runnable cleanUp) {
    register("onEnd", new Epilogue(requireNonNull(cleanUp, "cleanUp"), false));
  }

  private void register(String method, Epilogue epilogue) {
    enter(method, false);
    if (!inMethod()) {
      throw misuse(Messages.misplaced(method, "in the code of onFailure or onEnd"));
    }
    epilogues.push(epilogue);
  }

  @Override
  public boolean changed(String name) {
    enter(name, true);
    return guards.computeIfAbsent(name, this::decideChange);
  }

  private boolean decideChange(String name) {
    if (cursor.visit(Kind.CHANGE, name, ALL) != null) {
      return true;
    }
    Operation later = cursor.firstMissed(ALL);
    if (later != null && inMethod() && Boolean.TRUE.equals(later.cleanUp)) {
      requireVisited(Operation.label(Kind.CHANGE, name), ALL); // it may have moved out of the way
    } else if (later != null || probing) {
      return false;
    } else if (inMethod() && cancellation.raised) {
      throw new Suspension();
    }
    append(Kind.CHANGE, name, Duration.ZERO).end(State.DONE, now());
    return true;
  }

  @Override
  public void removed(String name) {
    enter(name, false);
    // The guard alone has gone if its step follows, which then visits its own record.
    cursor.visit(Kind.CHANGE, name, ALL);
    cursor.visit(Kind.CALL, name, ALL);
  }

  /** The node calls this before the code uses a child. */
  void checkAccess(String description) {
    if (running == null) {
      throw misuse(Messages.outsideStep(description));
    }
  }

  // ---- matching

  /** Returns the recorded operation, or a new one that is due after the delay. */
  private Operation reach(Kind kind, String name, Duration delay, @Nullable String signal) {
    enter(name, true);
    if (names.contains(name)) {
      throw misuse(Messages.repeatedName(name));
    }
    String label = Operation.label(kind, name);
    Operation found = cursor.visit(kind, name, inMethod() ? cancellation.position() : ALL);
    lastFailed = null;
    if (found != null) {
      names.add(name);
    }
    if (probing && (found == null || found.state == State.PENDING)) {
      throw suspend();
    } else if (inMethod() && cancellation.replaces(found, signal)) {
      throw cancelAt(name);
    } else if (inMethod() && found == null && hasFailedInMovedStep()) {
      throw new Suspension();
    } else if (found == null || found.state == State.PENDING) {
      requireVisited(label, ALL);
      if (inMethod()) {
        requireNotCleanedUp(label, cursor.firstOvertaking());
      } else if (outcome == WorkflowStatus.COMPLETED && found == null) {
        requireNotCleanedUp(label, cursor.firstUnwound());
      }
    }
    if (found == null) {
      found = append(kind, name, delay);
      names.add(name);
    } else if (found.kind != kind || found.state == State.REMOVED) {
      throw stop(Messages.mismatch(label, found));
    } else if (found.state == State.CANCELLED) {
      throw misuse(Messages.repeatedName(name));
    } else if (found.state == State.PENDING && (found.premature || !inMethod())) {
      journal.moveToEnd(found);
      journal.setCompleting(outcome == WorkflowStatus.COMPLETED);
    }
    if (inMethod()) {
      cancellation.pass(found);
    }
    return found;
  }

  private Operation append(Kind kind, String name, Duration delay) {
    boolean closing = !inMethod() || journal.failure != null || journal.cancellationRequested;
    if (journal.operations.size() >= (closing ? 2 : 1) * MAX_OPERATIONS) {
      throw misuse(Messages.tooManyOperations(name));
    }
    Operation added = new Operation(name, kind, after(delay));
    added.cleanUp = false;
    journal.endPending(State.REMOVED, now());
    journal.operations.add(added);
    journal.setCompleting(outcome == WorkflowStatus.COMPLETED);
    return added;
  }

  private void requireVisited(String reached, int limit) {
    Operation skipped = cursor.firstMissed(limit);
    if (skipped != null) {
      missed = true;
      throw stop(Messages.mismatch(reached, skipped));
    }
  }

  private void requireNotCleanedUp(String reached, @Nullable Operation premature) {
    if (premature != null) {
      throw stop(Messages.cleanedUp(reached, premature));
    }
  }

  /** An operation that follows the error which leaves the method is never recorded or run, so it must not be a clean-up. */
  private void enter(String name, boolean records) {
    boolean cancelled = inMethod() && cancellation.raised;
    if (records && fault == null && !probing && (suspended || cancelled)) {
      EnclosingHandlers handlers = new EnclosingHandlers();
      handlers
          .unwinding()
          .or(() -> cancelled ? handlers.unreadableCaller() : Optional.empty())
          .ifPresent(place -> fault = Messages.stepInCleanUp(name, place));
    }
    continueOrSuspend();
    if (running != null) {
      throw stop(Messages.misplaced(name, "within " + running));
    }
    try {
      WorkflowRules.checkName(name);
    } catch (IllegalArgumentException invalid) {
      throw misuse(Messages.unexpected(invalid, false));
    }
  }

  // ---- leaving the code

  private void continueOrSuspend() {
    if (!Thread.currentThread().equals(thread)) {
      StuckException foreign = Messages.otherThread();
      fault = foreign;
      throw foreign;
    } else if (suspended || fault != null) {
      throw suspend();
    }
  }

  private Suspension suspend() {
    suspended = true;
    return new Suspension();
  }

  private Suspension stop(StuckException reason) {
    if (fault == null) {
      fault = reason;
    }
    return suspend();
  }

  /** A run that was cancelled while it was stuck at this mistake compensates from here. */
  private Suspension misuse(StuckException reason) {
    return inMethod() && running == null && cancellation.replacesMisuse() ? cancel() : stop(reason);
  }

  private Suspension cancelAt(String name) {
    if (journal.cancelledAt == null && !cancellation.raised) {
      EnclosingHandlers handlers = new EnclosingHandlers();
      Optional<String> cleanUp = handlers.finallyBlock();
      if (cleanUp.isPresent()) {
        return stop(Messages.stepInCleanUp(name, cleanUp.get()));
      }
      Optional<String> undo = hasCompensation()
              || !journal.hasFinishedStep()
              || Acceptance.SKIPPED_UNDO.isIn(captures.workflowClass())
          ? Optional.empty()
          : handlers.skippedUndo(captures.workflowClass().getClassLoader());
      if (undo.isPresent()) {
        return stop(Messages.skippedUndo(undo.get()));
      }
    }
    return cancel();
  }

  private Suspension cancel() {
    cancellation.raised = true;
    return new Suspension();
  }

  // ---- time

  private long now() {
    return self.now().toEpochMilli();
  }

  /** Rounds up, so that no wait ends early. */
  private long after(Duration delay) {
    return delay.compareTo(Duration.ZERO) <= 0
        ? now()
        : self.now()
            .plus(delay.compareTo(LONGEST) > 0 ? LONGEST : delay)
            .plusNanos(999_999)
            .toEpochMilli();
  }
}
