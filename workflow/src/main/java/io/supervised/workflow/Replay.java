package io.supervised.workflow;

import static io.supervised.workflow.JournalCursor.ALL;
import static java.util.Objects.requireNonNull;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import io.supervised.workflow.Protocol.RunMail;
import io.supervised.workflow.Protocol.RunRecipient;
import io.supervised.workflow.Protocol.SentSignal;
import io.supervised.workflow.StepCaptures.Changes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * One invocation of a workflow's code against its journal. It ends after it has attempted the step that is due, at an
 * operation that has to wait, at a fault, or with the run. No step runs, and no run ends, while a recorded operation is
 * unvisited, apart from a {@linkplain Operation#premature premature} one.
 */
final class Replay implements Steps {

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
  private final Class<?> workflow;
  private final RunClock clock;
  private final OperationMatcher matcher;
  private final Child<RunRecipient> recipient;

  /** The pending operation, if it may run or time out. */
  private final @Nullable Operation due;

  private final Deque<Epilogue> epilogues = new ArrayDeque<>();

  // The findings, for the driver.
  final ReplayControl control = new ReplayControl();
  final StepAttempts attempts;

  @Nullable
  WorkflowStatus ending;

  @Nullable
  Object result;

  /** Whether a fault would be due to a result that has overruled the cancellation. */
  boolean overruledCancellation;

  /** Whether the journal has changed, so that another replay may fit it. */
  boolean foundMovedOperations;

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
    this.values = new ReplayedValues(captures.values(), control::stop);
    this.workflow = captures.workflowClass();
    this.clock = new RunClock(self);
    this.recipient = recipient;
    this.due = due;
    this.cancellation = new Cancellation(journal, cursor, inDoubt);
    this.attempts = new StepAttempts(journal, captures, values, self, control, changes);
    this.matcher = new OperationMatcher(
        journal, cursor, cancellation, control, attempts, clock, workflow, this::hasCompensation);
  }

  // ---- the run as a whole

  Replay play(Code code) {
    try {
      ExpectedType input = WorkflowRules.inputOf(workflow);
      Throwable thrown = control.invoke(
          () -> result = code.run(this, values.load("the input", journal.input, input)));
      if (cancellation.decidesOutcome(thrown, attempts.lostChange || hasCompensation())) {
        matcher.requireVisited("the cancellation", cancellation.position());
        journal.recordCancellation(clock.now());
        finish(WorkflowStatus.CANCELLED, null);
      } else if (matcher.hasFailedInMovedStep()) {
        finish(WorkflowStatus.FAILED, null);
      } else if (thrown instanceof WorkflowFailure failure) {
        if (journal.failure == null) {
          matcher.requireVisited("a WorkflowFailure", ALL);
          journal.failure = Failure.of(failure.step().orElse(null), failure);
        }
        finish(WorkflowStatus.FAILED, null);
      } else if (thrown != null) {
        values.checkCast(thrown);
        matcher.missed = cursor.firstMissed(ALL) != null;
        if (!matcher.missed) {
          cursor.trailing().forEach(cleanUp -> cleanUp.unwound = true);
        }
        throw control.stop(Messages.unexpected(thrown, matcher.missed));
      } else {
        if (journal.failure != null && !journal.isCompleting()) {
          matcher.requireVisited("its end", ALL);
        }
        overruledCancellation = journal.isCancelling();
        finish(WorkflowStatus.COMPLETED, values.store("the run", result, false));
      }
    } catch (Suspension unfinished) {
      result = null;
      if (matcher.missed) {
        findMovedOperations();
      }
    } finally {
      control.end();
    }
    return this;
  }

  /**
   * Marks the operations that earlier code has recorded in the method, as in a {@code finally} block, and that this code
   * has in an epilogue. No step runs meanwhile.
   */
  private void findMovedOperations() {
    StuckException mismatch = control.fault;
    Operation pending = journal.pending();
    boolean onlyReordered = pending != null && !cursor.unvisited().contains(pending);
    matcher.probing = true;
    for (Epilogue epilogue : epilogues) {
      List<Operation> reached = new ArrayList<>(cursor.unvisited());
      control.reset();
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
    control.fault = mismatch;
  }

  private boolean hasCompensation() {
    return epilogues.stream().anyMatch(Epilogue::isCompensation);
  }

  private void finish(WorkflowStatus status, @Nullable Object storedResult) {
    matcher.outcome = status;
    result = storedResult;
    if (status == WorkflowStatus.COMPLETED) {
      epilogues.removeIf(Epilogue::isCompensation);
    }
    Set<String> ofRun = epilogues.isEmpty() ? Set.of() : Set.copyOf(matcher.names);
    for (Epilogue epilogue : epilogues) {
      overruledCancellation = false;
      matcher.lastFailed = null;
      Throwable thrown = control.invoke(epilogue.code());
      if (thrown != null) {
        stopAtCleanUp(thrown, ofRun);
      }
    }
    matcher.requireVisited("its end", ALL);
    if (status == WorkflowStatus.COMPLETED) {
      matcher.requireNotCleanedUp("its end", cursor.firstUnwound());
    }
    journal.operations.stream()
        .filter(each -> each.state == State.PENDING)
        .forEach(each -> each.end(State.REMOVED, clock.now()));
    ending = status;
  }

  /**
   * The step that has caused the exception runs again when the run is resumed, unless the method has seen its failure.
   * Returns only if that failure is the run's own, because earlier code had the step in its method.
   */
  private void stopAtCleanUp(Throwable thrown, Set<String> ofRun) {
    // A handler may have exchanged the failure for another, which cannot name its cause.
    Optional<Operation> failed = journal
        .failedStepOf(thrown)
        .or(() -> Optional.ofNullable(matcher.lastFailed)
            .filter(step -> thrown instanceof WorkflowFailure))
        .filter(step -> !ofRun.contains(step.name));
    if (failed.isPresent() && failed.equals(journal.failedStep())) {
      return;
    } else if (cursor.firstMissed(ALL) == null
        || failed.filter(Operation::mayStemFromFinally).isPresent()) {
      failed.ifPresent(journal::reopen);
    }
    throw control.stop(Messages.cleanUpFailed(thrown));
  }

  // ---- operations

  @Override
  public String id() {
    return id;
  }

  @Override
  public <T extends @Nullable Object> T call(String name, Retry retry, Step<T> body) {
    Operation step = matcher.reach(Kind.CALL, name, Duration.ZERO, null);
    if (step.state == State.DONE && step.withoutResult) {
      throw control.stop(Messages.noResult(step));
    }
    attempts.checkCode(step, requireNonNull(body, "body"));
    step.withoutResult = false;
    return outcomeOf(step, requireNonNull(retry, "retry"), body, body);
  }

  @Override
  public void run(String name, Retry retry, VoidStep body) {
    requireNonNull(body, "body");
    Operation step = matcher.reach(Kind.CALL, name, Duration.ZERO, null);
    attempts.checkCode(step, body);
    step.withoutResult |= step.state == State.PENDING;
    this.<@Nullable Void>outcomeOf(step, requireNonNull(retry, "retry"), body, key -> {
      body.run(key);
      return null;
    });
  }

  @Override
  public <T extends @Nullable Object> T unit(String name, Callable<T> body) {
    requireNonNull(body, "body");
    return this.<T>outcomeOf(
        matcher.reach(Kind.UNIT, name, Duration.ZERO, null), Retry.NEVER, body, key -> body.call());
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // the body has returned the value
  private <T extends @Nullable Object> T outcomeOf(
      Operation step, Retry retry, Object lambda, Step<T> body) {
    if (step.state == State.PENDING) {
      if (step == due) {
        attempts.attempt(step, retry, body);
      }
      throw control.suspend();
    }
    attempts.checkChanges(step, body);
    if (step.state == State.FAILED) {
      matcher.lastFailed = step;
      throw new WorkflowFailure(requireNonNull(step.failure));
    }
    return (T) values.load(
        step,
        step.value,
        step.value instanceof byte[] ? attempts.siteOf(lambda).result() : ExpectedType.ANY);
  }

  @Override
  public void postpone(Duration delay) {
    control.continueOrSuspend();
    if (attempts.running == null || attempts.running.kind != Kind.CALL) {
      throw matcher.misuse(
          Messages.misplaced("postpone", "outside the body of a call or run step"));
    } else if (delay.compareTo(Duration.ZERO) > 0) {
      attempts.running.time = clock.after(delay);
      throw control.suspend();
    }
  }

  @Override
  public void sleep(String name, Duration time) {
    Operation sleep = matcher.reach(Kind.SLEEP, name, time, null);
    if (sleep.state == State.PENDING) {
      endIfDue(sleep, State.DONE);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // the signal has accepted it
  public <T> Optional<T> await(String name, Signal<T> signal, Duration timeout) {
    Operation wait = matcher.reach(Kind.AWAIT, name, timeout, signal.name());
    if (wait.state == State.PENDING) {
      wait.value = journal.take(signal.name());
      if (wait.value == null) {
        endIfDue(wait, State.TIMED_OUT);
      } else {
        wait.end(State.DONE, clock.now());
      }
    }
    Object value = values.load(wait, wait.value, ExpectedType.ANY);
    if (value != null && !signal.accepts(value)) {
      throw control.stop(Messages.unreadable(wait, Messages.invalidSignal(signal)));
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
      throw control.suspend();
    }
    wait.end(state, clock.now());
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
    matcher.enter(method, false);
    if (!matcher.inMethod()) {
      throw matcher.misuse(Messages.misplaced(method, "in the code of onFailure or onEnd"));
    }
    epilogues.push(epilogue);
  }

  @Override
  public boolean changed(String name) {
    return matcher.changed(name);
  }

  @Override
  public void removed(String name) {
    matcher.removed(name);
  }

  /** The node calls this before the code uses a child. */
  void checkAccess(String description) {
    if (attempts.running == null) {
      throw matcher.misuse(Messages.outsideStep(description));
    }
  }
}
