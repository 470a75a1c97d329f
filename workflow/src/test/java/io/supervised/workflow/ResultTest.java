package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.junit.SupervisedCluster;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Which changes of a run wake those who wait for it. */
@SupervisedCluster(nodes = 1)
class ResultTest extends ScriptedRuns {

  private static final int DAYS = 3;

  private Child<Scripted> sleeper() {
    play(steps -> {
      for (int day = 0; day < DAYS; day++) {
        steps.sleep("day " + day, DAY);
      }
    });
    return cluster.node(0).supervisor().entities(Scripted.class).child(id);
  }

  @Test
  void the_outcome_is_read_again_only_at_the_end() {
    AtomicInteger reads = new AtomicInteger();
    CompletionStage<?> outcome = sleeper()
        .await(
            each -> each.runOutcome(),
            read -> {
              reads.incrementAndGet();
              return read != null;
            },
            DAY.multipliedBy(DAYS + 1));
    cluster.elapse(DAY.multipliedBy(DAYS));
    assertThat(outcome).succeedsWithin(PATIENCE);
    assertThat(reads).hasValue(2);
  }

  @Test
  void a_watch_of_another_method_sees_each_step() {
    CompletionStage<?> second = sleeper()
        .await(
            each -> each.operatorView(), view -> view.rows().size() == 2, DAY.multipliedBy(DAYS));
    CompletionStage<?> result = run.result(DAY.multipliedBy(DAYS));
    cluster.elapse(DAY);
    assertThat(second).succeedsWithin(PATIENCE);
    assertThat(result).isNotDone();
  }

  @Test
  void the_deletion_of_an_unfinished_run_ends_the_wait() {
    sleeper();
    CompletionStage<?> result = run.result(DAY.multipliedBy(DAYS));
    cluster.elapse(DAY);
    cluster.node(0).supervisor().entities(Scripted.class).delete(id);
    assertThat(result)
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .withCauseInstanceOf(NoSuchChildException.class);
  }
}
