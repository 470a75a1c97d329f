package io.supervised.job;

import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Start;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Jobs.class, RestartTest.Export.class},
    settings = {"supervised.bean.supervised-job-worker.shutdown-timeout=100ms"})
class RestartTest {

  @JobQueue(maxAttempts = 1)
  static class Export extends Scripted {}

  @Test
  void a_long_job_outlasts_any_number_of_graceful_stops_of_its_worker(TestCluster cluster) {
    Scripts scripts = new Scripts();
    TestNode node = cluster.node(0);
    Job<String> job = node.get(Jobs.class).of(Export.class).submit("long", scripts.blocking());

    for (int stops = 1; stops <= 6; stops++) {
      scripts.awaitRunning(1);
      node.supervisor().restartChild(JobWorker.BEAN + "@" + node.name());
      assertThat(scripts.interrupted).hasSize(stops);
    }
    scripts.openGate();

    assertThat(resultOf(job)).isEqualTo("long");
    assertThat(scripts.starts).map(Start::attempt).containsOnly(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_result_of_a_handler_that_was_told_to_stop_is_discarded(
      boolean byInterrupt, TestCluster cluster) {
    Scripts scripts = new Scripts();
    TestNode node = cluster.node(0);
    Job<String> job = node.get(Jobs.class).of(Export.class).submit("long", scripts.task(attempt -> {
      try {
        while (!scripts.gate.tryAcquire(1, TimeUnit.MILLISECONDS)) {
          if (!byInterrupt && !attempt.isActive()) {
            return "partial";
          }
        }
        return "whole";
      } catch (InterruptedException swallowed) {
        return "partial";
      }
    }));
    scripts.awaitRunning(1);

    node.supervisor().restartChild(JobWorker.BEAN + "@" + node.name());
    scripts.openGate();

    assertThat(resultOf(job)).isEqualTo("whole");
  }
}
