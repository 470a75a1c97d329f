package io.supervised.engine.child.timer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Every;
import io.supervised.Scheduled;
import io.supervised.engine.base.stub.AnnotatedMethods;
import io.supervised.engine.child.activation.ChildFixture;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.activation.ManualScheduler;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimerRules;
import io.supervised.engine.testing.LogCapture;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the periodic methods and scheduled tasks of children. */
@Tag("proves:timers")
class ChildTimersTest {

  private static final Duration AT_ONCE = Duration.ofMillis(1);
  private static final Duration LATE = Duration.ofDays(1);

  @Test
  void a_periodic_method_runs_until_the_child_stops() {
    AtomicInteger runs = new AtomicInteger();
    ManualScheduler time = new ManualScheduler();
    InstanceFactory factory = InstanceFactory.of(() -> new Ticking(runs));
    try (ChildFixture fixture =
        new ChildFixture(SupervisedBean.of("bean", Ticking.class, factory), Map.of(), time)) {
      fixture.start();
      await().atMost(SOON).until(time::hasPendingTasks);
      for (int run = 1; run <= 5; run++) {
        time.advance(AT_ONCE);
        fixture.call("rest");
        assertThat(runs).hasValue(run);
      }
      fixture.stop();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
      time.advance(LATE);
    }
    assertThat(runs).hasValue(5);
  }

  @Test
  void a_periodic_method_never_runs_during_another_call() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    try (ChildFixture fixture = ChildFixture.of(Ticking.class, itself -> new Ticking(runs))) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().enqueue(fixture.call("hold", Ticking.class.getDeclaredMethod("hold")));
      await()
          .atMost(SOON)
          .until(() -> fixture.events.stream().anyMatch(entry -> entry.startsWith("hold")));
      assertThat(fixture.events).contains("hold: nothing ran meanwhile");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_run_remains_due_only_if_it_returns_with_the_interrupt_of_a_stop(boolean keepsInterrupt)
      throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    try (ChildFixture fixture =
        ChildFixture.of(Swallowing.class, itself -> new Swallowing(begun, keepsInterrupt))) {
      fixture.start();
      begun.await();
      ChildTimers timers = fixture.running().timers();
      await().atMost(SOON).until(() -> !timers.dueTimes().isEmpty());
      Map<String, Long> due = timers.dueTimes();

      fixture.stop();

      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
      assertThat(timers.dueTimes().equals(due)).isEqualTo(keepsInterrupt);
    }
  }

  @Test
  void an_unchecked_exception_in_a_periodic_method_crashes_the_child() {
    try (ChildFixture fixture = ChildFixture.of(Failing.class, itself -> new Failing())) {
      fixture.start();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("destroyed", "crashed"));
      assertThat(fixture.cause).hasMessage("sick");
    }
  }

  @Test
  void a_checked_exception_is_logged_and_the_periodic_method_runs_again() {
    AtomicInteger runs = new AtomicInteger();
    LogCapture log = new LogCapture();
    try (ChildFixture fixture =
        ChildFixture.of(ThrowingChecked.class, itself -> new ThrowingChecked(runs))) {
      fixture.start();
      await().atMost(SOON).until(() -> runs.get() >= 3);
      assertThat(fixture.running().isActive()).isTrue();
      assertThat(log.with("SUPV00158")).isNotEmpty();
    } finally {
      log.close();
    }
  }

  @Test
  void tasks_scheduled_during_creation_run_once_the_child_is_active() {
    List<String> ran = new CopyOnWriteArrayList<>();
    try (ChildFixture fixture = scheduling(self -> {
      self.schedule(Duration.ZERO, () -> ran.add("once"));
      self.schedule(LATE, () -> ran.add("too late"));
      self.scheduleEvery(AT_ONCE, () -> ran.add("again"));
    })) {
      fixture.start();
      await().atMost(SOON).until(() -> Collections.frequency(ran, "again") >= 3);
      await().atMost(SOON).until(() -> ran.contains("once"));
      assertThat(Collections.frequency(ran, "once")).isEqualTo(1);
      assertThat(ran).doesNotContain("too late");
    }
  }

  @Test
  void a_cancelled_task_does_not_run_again() {
    AtomicInteger runs = new AtomicInteger();
    Scheduled[] task = new Scheduled[1];
    ManualScheduler time = new ManualScheduler();
    InstanceFactory factory = scheduled(self -> task[0] = self.scheduleEvery(AT_ONCE, () -> {
      runs.incrementAndGet();
      task[0].cancel();
    }));
    try (ChildFixture fixture =
        new ChildFixture(SupervisedBean.of("bean", Object.class, factory), Map.of(), time)) {
      fixture.start();
      await().atMost(SOON).until(() -> fixture.events.contains("started"));
      for (int period = 0; period < 3; period++) {
        time.advance(AT_ONCE);
        fixture.call("hashCode");
        assertThat(runs).hasValue(1);
      }
      task[0].cancel();
    }
  }

  @Test
  void a_failing_task_crashes_the_child_like_a_call() {
    try (ChildFixture fixture = scheduling(self -> self.schedule(AT_ONCE, () -> {
      throw new IllegalStateException("sick");
    }))) {
      fixture.start();
      await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).endsWith("crashed"));
    }
  }

  @Test
  void invalid_delays_and_periods_are_rejected() {
    try (ChildFixture fixture = scheduling(self -> {})) {
      fixture.start();
      LiveChild self = fixture.running();
      Runnable nothing = () -> {};
      assertThatThrownBy(() -> self.schedule(Duration.ofDays(366), nothing))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV00159");
      for (Duration period : List.of(Duration.ZERO, Duration.ofDays(366))) {
        assertThatThrownBy(() -> self.scheduleEvery(period, nothing))
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining("SUPV00160");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {InvalidPeriod.class, PrivateMethod.class, WithParameter.class})
  void invalid_annotations_are_definition_errors(Class<?> bean) {
    assertThat(TimerRules.definitionErrors(bean))
        .singleElement()
        .asString()
        .contains("work()", "@Every");
  }

  @Test
  void an_overriding_method_does_not_inherit_the_schedule() {
    assertThat(AnnotatedMethods.of(Overriding.class, Every.class)).isEmpty();
    assertThat(AnnotatedMethods.of(Inheriting.class, Every.class)).hasSize(1);
  }

  private interface StartAction {
    void with(ChildContext self);
  }

  private static ChildFixture scheduling(StartAction startAction) {
    return new ChildFixture(Object.class, scheduled(startAction));
  }

  private static InstanceFactory scheduled(StartAction startAction) {
    return self -> {
      startAction.with(self);
      return ChildFixture.instance(new Object(), new CopyOnWriteArrayList<>());
    };
  }

  record Swallowing(CountDownLatch begun, boolean keepsInterrupt) {
    @Every("PT0.001S")
    void tick() {
      begun.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException stop) {
        if (keepsInterrupt) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  static class Ticking {
    private final AtomicInteger runs;

    Ticking(AtomicInteger runs) {
      this.runs = runs;
    }

    @Every("PT0.001S")
    void tick() {
      runs.incrementAndGet();
    }

    void rest() {}

    String hold() {
      int before = runs.get();
      long end = System.nanoTime() + Duration.ofMillis(30).toNanos();
      while (System.nanoTime() < end) {
        Thread.onSpinWait();
      }
      return runs.get() == before ? "nothing ran meanwhile" : "it ran";
    }
  }

  static class Failing {
    @Every("PT0.001S")
    void fail() {
      throw new IllegalStateException("sick");
    }
  }

  static class ThrowingChecked {
    private final AtomicInteger runs;

    ThrowingChecked(AtomicInteger runs) {
      this.runs = runs;
    }

    @Every("PT0.001S")
    void fail() throws IOException {
      throw new IOException("run " + runs.incrementAndGet());
    }
  }

  static class InvalidPeriod {
    @Every("soon")
    void work() {}
  }

  static class PrivateMethod {
    @SuppressWarnings("UnusedMethod") // invalid on purpose
    @Every("PT1S")
    private void work() {}
  }

  static class WithParameter {
    @Every("PT1S")
    void work(String what) {}
  }

  static class Inheriting extends ThrowingChecked {
    Inheriting() {
      super(new AtomicInteger());
    }
  }

  static class Overriding extends ThrowingChecked {
    Overriding() {
      super(new AtomicInteger());
    }

    @Override
    void fail() {}
  }
}
