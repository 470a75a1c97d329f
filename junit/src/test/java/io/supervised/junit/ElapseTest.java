package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.Cron;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {
      ElapseTest.Step.class,
      ElapseTest.Meter.class,
      ElapseTest.Session.class,
      ElapseTest.Report.class
    })
class ElapseTest {

  private static final Duration HOUR = Duration.ofHours(1);

  /** Logs each event with its minute. */
  @Supervised(onDemand = true, names = "step-.+", passivateAfter = "4m")
  @DeliveryPolicy(backoff = "2m", maxBackoff = "1h")
  static class Step {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Keep
    private Instant start;

    @Keep
    private List<String> log = new ArrayList<>();

    void remind(int minutes, String event) {
      begin();
      self.remind(event, Duration.ofMinutes(minutes), event);
    }

    void remindEvery(int minutes, String event) {
      begin();
      self.remindEvery(event, Duration.ofMinutes(minutes), event);
    }

    void castAfter(int minutes, String receiver, String event) {
      self.schedule(
          Duration.ofMinutes(minutes),
          () -> supervisor.child(Step.class, receiver).send(event));
    }

    private void begin() {
      start = start == null ? self.now() : start;
    }

    @Receive
    void on(String event) {
      long minute = Duration.between(start, self.now()).plusSeconds(30).toMinutes();
      if (event.equals("flaky") && minute < 15) {
        throw new IllegalStateException("not yet");
      }
      log.add(event + " " + minute);
      switch (event) {
        case "debit" -> self.sendReliably(supervisor.child(Step.class, "step-order"), "paid");
        case "paid" -> self.cancelReminder("timeout");
        case "notice" -> remind(10, "last notice");
        default -> {}
      }
    }

    List<String> log() {
      return log;
    }
  }

  @Supervised(durability = Durability.EACH_CALL)
  static class Meter {
    @Keep
    private int readings;

    @Every("1m")
    void read() {
      readings++;
    }

    int readings() {
      return readings;
    }
  }

  @Supervised(onDemand = true, names = "session-.+", expireAfter = "30m")
  static class Session {
    private int visits;

    int visit() {
      return ++visits;
    }
  }

  @Supervised(onDemand = true, names = "report-.+", passivateAfter = "1m")
  static class Report {
    @Inject
    ChildContext self;

    @Keep
    private List<Instant> runs = new ArrayList<>();

    @Cron("*/10 * * * *")
    void run() {
      runs.add(self.now());
    }

    List<Instant> runs() {
      return runs;
    }
  }

  @Test
  void deliveries_and_tasks_run_in_the_order_of_their_due_times(TestCluster cluster) {
    step(cluster, "order").remind(30, "timeout");
    step(cluster, "payer").remind(10, "debit");
    step(cluster, "dunning").remind(10, "notice");
    step(cluster, "periodic").remindEvery(25, "tick");
    step(cluster, "retry").remind(10, "flaky");
    step(cluster, "other").remind(3, "timeout");
    step(cluster, "caster").castAfter(2, "step-other", "paid");

    cluster.elapse(HOUR);

    assertThat(cluster.node(0).supervisor().isPassivated("step-order")).isTrue();
    assertThat(step(cluster, "order").log()).containsExactly("paid 10");
    assertThat(step(cluster, "dunning").log()).containsExactly("notice 10", "last notice 20");
    assertThat(step(cluster, "periodic").log()).containsExactly("tick 25", "tick 50");
    assertThat(step(cluster, "retry").log()).containsExactly("flaky 16");
    assertThat(step(cluster, "other").log()).containsExactly("paid 2");
    assertThatThrownBy(() -> cluster.elapse(HOUR.negated()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void timers_ticks_and_expiry_follow_it_also_after_a_failover_but_ignore_a_jump(
      TestCluster cluster) {
    TestNode host = cluster.nodeOf("meter");
    TestNode node = cluster.another(host);
    host.kill();
    Session session = node.supervisor().child(Session.class, "session-1").proxy();
    Report report = node.supervisor().child(Report.class, "report-1").proxy();
    session.visit();
    cluster.elapse(Duration.ofMinutes(29));
    cluster.advanceTime(HOUR);
    assertThat(session.visit()).isEqualTo(2);
    assertThat(node.get(Meter.class).readings()).isEqualTo(29);
    assertThat(report.runs()).isEmpty();

    cluster.elapse(HOUR);

    assertThat(session.visit()).isOne();
    assertThat(node.get(Meter.class).readings()).isEqualTo(89);
    assertThat(report.runs()).hasSize(6).allMatch(run -> run.toEpochMilli() % 600_000 == 0);
  }

  private static Step step(TestCluster cluster, String id) {
    return cluster.node(0).supervisor().child(Step.class, "step-" + id).proxy();
  }
}
