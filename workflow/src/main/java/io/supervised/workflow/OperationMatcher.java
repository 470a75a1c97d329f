package io.supervised.workflow;

import static io.supervised.workflow.JournalCursor.ALL;

import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Matches the operations that the code of one {@link Replay} reaches with the journal, and appends the new ones. */
final class OperationMatcher {

  private final Journal journal;
  private final JournalCursor cursor;
  private final Cancellation cancellation;
  private final ReplayControl control;
  private final StepAttempts attempts;
  private final RunClock clock;
  private final Class<?> workflow;
  private final BooleanSupplier hasCompensation;
  private final Map<String, Boolean> guards = new HashMap<>();

  /** The names of the operations that the code has reached. */
  final Set<String> names = new HashSet<>();

  /** The last failed step, unless the code has continued with another operation. */
  @Nullable
  Operation lastFailed;

  /** The status with which the run ends after its epilogues; null while the method runs. */
  @Nullable
  WorkflowStatus outcome;

  /** Whether the fault is due to a recorded operation that the code has not reached. */
  boolean missed;

  /** Whether the epilogues run only to show which recorded operations they reach. */
  boolean probing;

  OperationMatcher(
      Journal journal,
      JournalCursor cursor,
      Cancellation cancellation,
      ReplayControl control,
      StepAttempts attempts,
      RunClock clock,
      Class<?> workflow,
      BooleanSupplier hasCompensation) {
    this.journal = journal;
    this.cursor = cursor;
    this.cancellation = cancellation;
    this.control = control;
    this.attempts = attempts;
    this.clock = clock;
    this.workflow = workflow;
    this.hasCompensation = hasCompensation;
  }

  boolean inMethod() {
    return outcome == null && !probing;
  }

  boolean hasFailedInMovedStep() {
    return journal.failedStep().filter(step -> step.premature).isPresent();
  }

  /** Returns the recorded operation, or a new one that is due after the delay. */
  Operation reach(Kind kind, String name, Duration delay, @Nullable String signal) {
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
      throw control.suspend();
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
      throw control.stop(Messages.mismatch(label, found));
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

  boolean changed(String name) {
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
    append(Kind.CHANGE, name, Duration.ZERO).end(State.DONE, clock.now());
    return true;
  }

  void removed(String name) {
    enter(name, false);
    // The guard alone has gone if its step follows, which then visits its own record.
    cursor.visit(Kind.CHANGE, name, ALL);
    cursor.visit(Kind.CALL, name, ALL);
  }

  private Operation append(Kind kind, String name, Duration delay) {
    boolean closing = !inMethod() || journal.failure != null || journal.cancellationRequested;
    if (journal.operations.size() >= (closing ? 2 : 1) * Steps.MAX_OPERATIONS) {
      throw misuse(Messages.tooManyOperations(name));
    }
    Operation added = new Operation(name, kind, clock.after(delay));
    added.cleanUp = false;
    journal.endPending(State.REMOVED, clock.now());
    journal.operations.add(added);
    journal.setCompleting(outcome == WorkflowStatus.COMPLETED);
    return added;
  }

  void requireVisited(String reached, int limit) {
    Operation skipped = cursor.firstMissed(limit);
    if (skipped != null) {
      missed = true;
      throw control.stop(Messages.mismatch(reached, skipped));
    }
  }

  void requireNotCleanedUp(String reached, @Nullable Operation premature) {
    if (premature != null) {
      throw control.stop(Messages.cleanedUp(reached, premature));
    }
  }

  /** An operation that follows the error which leaves the method is never recorded or run, so it must not be a clean-up. */
  void enter(String name, boolean records) {
    boolean cancelled = inMethod() && cancellation.raised;
    if (records && control.fault == null && !probing && (control.hasLeft() || cancelled)) {
      EnclosingHandlers handlers = new EnclosingHandlers();
      handlers
          .unwinding()
          .or(() -> cancelled ? handlers.unreadableCaller() : Optional.empty())
          .ifPresent(place -> control.fault = Messages.stepInCleanUp(name, place));
    }
    control.continueOrSuspend();
    if (attempts.running != null) {
      throw control.stop(Messages.misplaced(name, "within " + attempts.running));
    }
    try {
      WorkflowRules.checkName(name);
    } catch (IllegalArgumentException invalid) {
      throw misuse(Messages.unexpected(invalid, false));
    }
  }

  /** A run that was cancelled while it was stuck at this mistake compensates from here. */
  Suspension misuse(StuckException reason) {
    return inMethod() && attempts.running == null && cancellation.replacesMisuse()
        ? cancel()
        : control.stop(reason);
  }

  private Suspension cancelAt(String name) {
    if (journal.cancelledAt == null && !cancellation.raised) {
      EnclosingHandlers handlers = new EnclosingHandlers();
      Optional<String> cleanUp = handlers.finallyBlock();
      if (cleanUp.isPresent()) {
        return control.stop(Messages.stepInCleanUp(name, cleanUp.get()));
      }
      Optional<String> undo = hasCompensation.getAsBoolean()
              || !journal.hasFinishedStep()
              || Acceptance.SKIPPED_UNDO.isIn(workflow)
          ? Optional.empty()
          : handlers.skippedUndo(workflow.getClassLoader());
      if (undo.isPresent()) {
        return control.stop(Messages.skippedUndo(undo.get()));
      }
    }
    return cancel();
  }

  private Suspension cancel() {
    cancellation.raised = true;
    return new Suspension();
  }
}
