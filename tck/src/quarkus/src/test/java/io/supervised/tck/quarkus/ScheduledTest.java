package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Supervised;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ScheduledTest {

  @Supervised
  public static class Reports {
    private final Set<String> runs = new HashSet<>();

    @Scheduled(every = "{reports.period}")
    void periodic() {
      runs.add("periodic");
    }

    @Scheduled(cron = "0 0 3 * * ?", timeZone = "Europe/Berlin")
    @Scheduled(cron = "* * * * * ?")
    void repeated() {
      runs.add("repeated");
    }

    public Set<String> runs() {
      return runs;
    }
  }

  public static class Ordinary {
    @Scheduled(every = "1h", identity = "ordinary")
    void run() {}
  }

  @Inject
  Reports reports;

  @Inject
  Scheduler scheduler;

  @Test
  void the_child_runs_its_schedules() {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(reports.runs()).containsOnly("periodic", "repeated"));
  }

  @Test
  void the_scheduler_of_each_node_runs_only_those_of_other_beans() {
    assertThat(scheduler.getScheduledJobs())
        .extracting(job -> job.getId())
        .containsOnly("ordinary");
  }
}
