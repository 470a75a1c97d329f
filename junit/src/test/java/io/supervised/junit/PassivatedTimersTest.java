package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AcceptUnsafe;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.Scheduled;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Neither idleness nor {@code maxActive} drops a timer, and no timer keeps a child for longer than it must. */
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      PassivatedTimersTest.Seat.class,
      PassivatedTimersTest.Savings.class,
      PassivatedTimersTest.Session.class,
      PassivatedTimersTest.Quote.class,
      PassivatedTimersTest.Visit.class
    })
class PassivatedTimersTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final AtomicInteger BEATS = new AtomicInteger();

  static class Holder {
    @Inject
    ChildContext self;

    @Keep
    private int runs;

    private transient Scheduled task;

    void hold(Duration time) {
      task = self.schedule(time, () -> runs++);
    }

    void repeat(Duration period) {
      task = self.scheduleEvery(period, () -> runs++);
    }

    void cancel() {
      task.cancel();
    }

    int runs() {
      return runs;
    }
  }

  @SupervisedEntity(name = "seat", maxActive = 2)
  static class Seat extends Holder {}

  @Supervised(onDemand = true, names = "visit", expireAfter = "10m")
  static class Visit extends Holder {}

  @SupervisedEntity(name = "savings", expireAfter = "200m", maxActive = 1)
  static class Savings {
    @Keep
    private int hours;

    @Every("1h")
    void accrue() {
      hours++;
    }

    int hours() {
      return hours;
    }
  }

  @SupervisedEntity(name = "session", expireAfter = "32m")
  static class Session {
    @Keep
    private boolean open;

    @Every("5m")
    @AcceptUnsafe("SUPV01801")
    void beat() {
      BEATS.incrementAndGet();
    }

    void open() {
      open = true;
    }
  }

  @SupervisedEntity(name = "quote", maxActive = 1)
  static class Quote extends Holder {
    @PostConstruct
    void start() {
      repeat(HOUR);
    }
  }

  @Test
  void a_task_postpones_passivation_and_expiry_until_it_has_run_or_is_cancelled(
      TestCluster cluster) {
    Supervisor supervisor = cluster.node(0).supervisor();
    Seat once = supervisor.entities(Seat.class).get("once");
    Seat periodic = supervisor.entities(Seat.class).get("periodic");
    once.hold(HOUR);
    periodic.repeat(Duration.ofMinutes(30));
    supervisor.child(Visit.class, "visit").proxy().hold(HOUR.plusMinutes(10));

    cluster.elapse(Duration.ofMinutes(75));

    assertThat(supervisor.isPassivated("seat/once")).isTrue();
    assertThat(List.of(once.runs(), periodic.runs())).containsExactly(1, 2);
    assertThat(supervisor.child(Visit.class, "visit").proxy().runs()).isOne();
    periodic.cancel();
    cluster.elapse(Duration.ofMinutes(11));
    assertThat(supervisor.isPassivated("seat/periodic")).isTrue();
    assertThat(supervisor.exists("visit")).isFalse();
  }

  @Test
  void no_more_children_wait_for_a_long_task_than_may_be_active(TestCluster cluster) {
    Entities<Seat> seats = cluster.node(0).supervisor().entities(Seat.class);
    seats.get(1).hold(HOUR);
    seats.get(2).hold(HOUR);
    seats.get(2).hold(HOUR);
    seats.get(3).hold(Duration.ofSeconds(1));

    assertThatThrownBy(() -> seats.get(4).hold(HOUR))
        .isInstanceOf(OverloadedException.class)
        .hasMessageContaining("SUPV07221");
    seats.get(1).cancel();
    seats.get(4).hold(HOUR);
    cluster.elapse(HOUR);

    assertThat(IntStream.rangeClosed(1, 4).map(id -> seats.get(id).runs()))
        .containsExactly(0, 2, 1, 1);
  }

  @Test
  void a_periodic_task_of_every_activation_yields_to_max_active(TestCluster cluster) {
    Supervisor supervisor = cluster.node(0).supervisor();
    for (int id = 1; id <= 3; id++) {
      supervisor.entities(Quote.class).get(id).runs();
      cluster.elapse(Duration.ofSeconds(1));
    }

    cluster.elapse(HOUR);

    assertThat(List.of("quote/1", "quote/2")).allMatch(supervisor::isPassivated);
    assertThat(supervisor.entities(Quote.class).get(3).runs()).isOne();
  }

  @Test
  void an_every_method_keeps_its_rhythm_through_passivation_until_its_entity_expires(
      TestCluster cluster) {
    Supervisor supervisor = cluster.node(0).supervisor();
    Entities<Savings> savings = supervisor.entities(Savings.class);
    savings.get("called").hours();
    savings.get("idle").hours();
    supervisor.entities(Session.class).get(1).open();
    cluster.elapse(Duration.ofMinutes(45));
    assertThat(savings.get("called").hours()).isZero();

    cluster.elapse(Duration.ofMinutes(150));

    assertThat(supervisor.isPassivated("savings/idle")).isTrue();
    assertThat(savings.get("called").hours()).isEqualTo(3);
    cluster.elapse(Duration.ofMinutes(10));
    assertThat(savings.ids()).containsExactly("called");
    assertThat(supervisor.exists("session/1")).isFalse();
    assertThat(BEATS).hasValue(6);
  }
}
