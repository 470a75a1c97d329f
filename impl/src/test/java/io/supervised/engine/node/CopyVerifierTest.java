package io.supervised.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.ReturningNode;
import io.supervised.engine.core.State;
import io.supervised.engine.testing.LogCapture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyVerifierTest {

  private final LogCapture log = new LogCapture();
  private final List<Runnable> polls = new ArrayList<>();
  private final List<Runnable> afterMinute = new ArrayList<>();
  private State state = new ReturningNode().restartUnverified();
  private int comparisons;

  @AfterEach
  void close() {
    log.close();
  }

  @ParameterizedTest(name = "comparison {0} succeeds")
  @CsvSource({"3, 0", "1000, 1"})
  void only_a_comparison_that_lasts_a_minute_is_reported(int successful, int reports) {
    new CopyVerifier(
            () -> state,
            verified -> state = ReturningNode.verified(state),
            peers -> ++comparisons == successful,
            (millis, task) -> (millis < 60_000 ? polls : afterMinute).add(task))
        .onState(state);

    while (!polls.isEmpty() && comparisons < 10) {
      polls.remove(0).run();
    }
    afterMinute.forEach(Runnable::run);

    assertThat(comparisons).isEqualTo(Math.min(successful, 10));
    assertThat(log.with("SUPV07909")).hasSize(reports);
  }
}
