package io.supervised.workflow;

import io.supervised.ChildContext;
import io.supervised.spi.Failures;
import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import io.supervised.workflow.StepCaptures.Changes;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the bodies of the steps of one {@link Replay}, and attempts the step that is due. */
final class StepAttempts {

  private final Journal journal;
  private final StepCaptures captures;
  private final ReplayedValues values;
  private final ChildContext self;
  private final Failures failures;
  private final ReplayControl control;
  private final RunClock clock;

  /** The step whose body runs. */
  @Nullable
  Operation running;

  /** Whether a step has changed a captured object, which a cancelled run tolerates because its result is discarded. */
  boolean lostChange;

  boolean attempted;

  /** What the driver throws to undo the attempt. */
  @Nullable
  Exception rollback;

  /** What the last attempt, in this replay or the previous one, has changed in the objects that it captures. */
  @Nullable
  Changes changes;

  StepAttempts(
      Journal journal,
      StepCaptures captures,
      ReplayedValues values,
      ChildContext self,
      ReplayControl control,
      @Nullable Changes changes) {
    this.journal = journal;
    this.captures = captures;
    this.values = values;
    this.self = self;
    this.failures = captures.values().failures();
    this.control = control;
    this.clock = new RunClock(self);
    this.changes = changes;
  }

  /** Stops the run before a step that would count as done although a future of it can still fail. */
  void checkCode(Operation step, Object body) {
    String discarded = step.state == State.PENDING ? siteOf(body).discarded() : null;
    if (discarded != null && !Acceptance.DISCARDED_FUTURE.isIn(captures.workflowClass())) {
      throw control.stop(Messages.discardedFuture(step, discarded));
    }
  }

  StepSite siteOf(Object body) {
    StepSite site = StepSite.of(body);
    if (site.unreadable() != null && !Acceptance.UNREADABLE_CLASS.isIn(captures.workflowClass())) {
      throw control.stop(Messages.unreadableClass(site.unreadable()));
    }
    return site;
  }

  void attempt(Operation step, Retry retry, Step<?> body) {
    Supplier<Changes> changed = captures.watch(step, body);
    attempted = true;
    running = step;
    Throwable thrown = control.invoke(() -> runBody(step, retry, body));
    if (thrown != null) {
      throw control.stop(Messages.unexpected(thrown, false));
    }
    changes = changed.get();
  }

  private void runBody(Operation step, Retry retry, Step<?> body) {
    try {
      Object value = body.run(journal.keyOf(step));
      control.continueOrSuspend();
      step.value = values.store(step, value, true);
      step.attempts++;
      step.failure = null;
      step.end(State.DONE, clock.now());
    } catch (Exception failed) {
      control.continueOrSuspend();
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
      step.refused(failed);
      step.time = clock.after(Operation.AFTER_REFUSAL.delayAfter(step.refusals, failures));
      if (step.refusals == Operation.AFTER_REFUSAL.attempts()) {
        Messages.logRefused(self.name(), step, failures.forLog(failed));
      }
    } else {
      step.attemptFailed(failed);
      if (Failure.unwrap(failed) instanceof WorkflowFailure) {
        step.end(State.FAILED, clock.now());
      } else if (step.attempts >= retry.attempts()) {
        Messages.logLastAttempt(self.name(), step, failures.forLog(failed));
        step.end(State.FAILED, clock.now());
      } else {
        step.time = clock.after(retry.delayAfter(step.attempts, failures));
      }
    }
  }

  void checkChanges(Operation step, Step<?> body) {
    if (changes != null && changes.step() == step) {
      captures.lost(changes, body).ifPresent(type -> {
        lostChange = true;
        if (!journal.isCancelling()) {
          throw control.stop(Messages.changedCapture(step, type));
        }
      });
    }
  }
}
