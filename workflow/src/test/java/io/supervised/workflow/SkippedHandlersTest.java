package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.LogCapture;
import io.supervised.workflow.Protocol.RunCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What a cancellation does to the steps in exception handlers. Each method is reported once, so each test has its own. */
@Isolated // another test silences the logger
class SkippedHandlersTest {

  private final transient List<String> effects = new ArrayList<>();
  private transient SimulatedRun run;
  private String cancelledIn;

  private void step(Steps steps, String name) {
    steps.run(name, key -> {
      effects.add(name);
      if (name.equals(cancelledIn)) {
        run.post(RunCommand.CANCEL);
      } else if (name.equals("declined")) {
        throw new WorkflowFailure(name);
      }
    });
  }

  /** Returns the ids of the warnings. */
  private List<String> cancelIn(String step, WorkflowStatus expected, Consumer<Steps> code) {
    cancelledIn = step;
    effects.clear();
    LogCapture log = new LogCapture("io.supervised.workflow");
    try {
      run = new SimulatedRun((steps, input) -> {
        code.accept(steps);
        return null;
      });
      while (run.stored().status() == WorkflowStatus.RUNNING) {
        run.fireReminder(false);
      }
      assertThat(run.stored().status()).isEqualTo(expected);
      return Stream.of("SUPV08746", "SUPV08747")
          .filter(id -> !log.with(id).isEmpty())
          .toList();
    } finally {
      log.close();
    }
  }

  @Test
  void a_handler_that_the_cancellation_passes_is_reported() {
    assertThat(cancelIn("flight", CANCELLED, steps -> {
          try {
            step(steps, "flight");
            step(steps, "hotel");
          } catch (WorkflowFailure failure) {
            step(steps, "undo");
            throw failure;
          }
        }))
        .containsExactly("SUPV08746");
    assertThat(effects).containsExactly("flight");
  }

  @Test
  void a_handler_that_it_cuts_off_is_reported() {
    assertThat(cancelIn("undo hotel", CANCELLED, steps -> {
          List<Runnable> undo =
              List.of(() -> step(steps, "undo hotel"), () -> step(steps, "undo flight"));
          try {
            step(steps, "declined");
          } catch (RuntimeException failure) {
            undo.forEach(Runnable::run);
          }
        }))
        .containsExactly("SUPV08746");
    assertThat(effects).containsExactly("declined", "undo hotel");
  }

  @Test
  void a_handler_without_steps_and_one_that_has_ended_are_not_reported() {
    assertThat(cancelIn("quote", CANCELLED, steps -> {
          try {
            step(steps, "declined");
          } catch (WorkflowFailure failure) {
            step(steps, "fallback");
          }
          try {
            step(steps, "quote");
            steps.sleep("wait", Duration.ofDays(1));
          } catch (WorkflowFailure failure) {
            if (!failure.causedBy(IllegalStateException.class)) {
              throw new WorkflowFailure("no quote: " + failure.getMessage());
            }
          } finally {
            step(steps, "release");
          }
        }))
        .isEmpty();
  }

  private void book(Steps steps) {
    try {
      step(steps, "flight");
      step(steps, "hotel");
    } catch (Throwable any) {
      step(steps, "undo");
      throw any;
    }
  }

  @Test
  void a_cancellation_in_the_last_step_is_too_late_unless_a_compensation_is_registered() {
    assertThat(cancelIn("flight", CANCELLED, this::book)).isEmpty();
    assertThat(effects).containsExactly("flight", "undo");

    assertThat(cancelIn("hotel", COMPLETED, this::book)).isEmpty();
    assertThat(effects).containsExactly("flight", "hotel");

    assertThat(cancelIn("hotel", CANCELLED, steps -> {
          steps.onFailure(() -> step(steps, "refund"));
          book(steps);
        }))
        .containsExactly("SUPV08747");
    assertThat(effects).containsExactly("flight", "hotel", "refund");
  }

  @Test
  void a_clean_up_that_has_run_after_the_last_step_is_not_reported() {
    assertThat(cancelIn("hotel", CANCELLED, steps -> {
          steps.onFailure(() -> step(steps, "refund"));
          try {
            step(steps, "hotel");
          } finally {
            step(steps, "release");
          }
        }))
        .isEmpty();
    assertThat(effects).containsExactly("hotel", "release", "refund");
  }
}
