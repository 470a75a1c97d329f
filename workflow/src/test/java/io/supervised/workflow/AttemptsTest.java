package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.StoreUnavailableException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.workflow.History.Kind;
import io.supervised.workflow.Protocol.RunCommand;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which exceptions of a step use up its attempts. */
@Tag("proves:workflow-steps")
class AttemptsTest {

  private static SimulatedRun attemptOnce(Retry retry, Exception thrown) {
    SimulatedRun run = new SimulatedRun((steps, input) -> steps.call("charge", retry, key -> {
      throw thrown;
    }));
    run.fireReminder(false);
    return run;
  }

  @Test
  void a_passing_refusal_uses_up_no_attempt_and_delays_no_cancellation() {
    for (Exception refusal : List.of(
        FailureReason.NODE.attachTo(new OverloadedException("busy")),
        FailureReason.OUTAGE.attachTo(new StoreUnavailableException("down")),
        Messages.interrupted(new Operation("nested", Kind.CALL, 0)),
        new CompletionException(FailureReason.NODE.attachTo(new OverloadedException("busy"))))) {
      SimulatedRun run = attemptOnce(Retry.NEVER, refusal);
      run.fireReminder(false);
      assertThat(run.stored().pending().attempts).isZero();
      assertThat(run.stored().pending().failure).isNotNull();
      assertThat(run.isDue()).isFalse();

      run.post(RunCommand.CANCEL);
      run.deliverMail();
      assertThat(run.isDue()).isTrue();
      run.fireReminder(false);
      assertThat(run.stored().ending).isEqualTo(WorkflowStatus.CANCELLED);
    }
  }

  @Test
  void a_refusal_that_the_application_has_created_uses_one_up() {
    assertThat(List.of(
            new OverloadedException("the carrier has answered 429"),
            new OverloadedException("its own subclass") {},
            new NotExecutedException("not today"),
            new CompletionException(new OverloadedException("in a future"))))
        .map(thrown -> attemptOnce(Retry.NEVER, thrown).stored().ending)
        .containsOnly(WorkflowStatus.FAILED);
  }

  @Test
  void a_lasting_refusal_and_an_unknown_outcome_use_one_up() {
    assertThat(List.of(new NoSuchChildException("none"), new OutcomeUnknownException("late")))
        .map(thrown -> attemptOnce(Retry.NEVER, thrown).stored().ending)
        .containsOnly(WorkflowStatus.FAILED);
  }

  @Test
  void a_failure_keeps_its_meaning_in_a_future_but_not_in_another_wrapper() {
    WorkflowFailure declined = new WorkflowFailure("declined");
    assertThat(attemptOnce(Retry.DEFAULT, new CompletionException(declined))
            .stored()
            .failure
            .message())
        .isEqualTo("declined");
    assertThat(attemptOnce(Retry.DEFAULT, new IOException(declined)).stored().ending)
        .isNull();
    assertThat(attemptOnce(Retry.NEVER, new ExecutionException(new IOException()))
            .stored()
            .failure
            .types())
        .startsWith(IOException.class.getName())
        .contains(ExecutionException.class.getName());
  }
}
