package io.supervised.engine.child.timer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Cron.Missed;
import io.supervised.engine.child.activation.ChildFixture;
import io.supervised.engine.child.activation.ManualScheduler;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TickSchedule;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.bean.TimerPause;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests methods that run on a cron schedule. */
@Tag("proves:cron")
class CronTimerTest {

  private static final Duration PERIOD = Duration.ofSeconds(2);
  private static final Duration ONE_MINUTE = Duration.ofMinutes(1);
  private static final Duration ALMOST_AN_HOUR = Duration.ofMinutes(59);
  private static final TickSchedule OFTEN = after -> Optional.of(Instant.ofEpochSecond(
      (after.getEpochSecond() / PERIOD.toSeconds() + 1) * PERIOD.toSeconds()));
  private static final TickSchedule LATE = after -> Optional.of(after.plus(Duration.ofHours(1)));
  private static final TickSchedule NEVER = after -> Optional.empty();

  private final ManualScheduler time = new ManualScheduler();
  private final List<Instant> runs = new CopyOnWriteArrayList<>();

  @Test
  void each_tick_is_recorded_before_it_runs_and_runs_once() {
    try (ChildFixture fixture = started(OFTEN, Missed.RUN_ONCE, Map.of())) {
      for (int tick = 1; tick <= 5; tick++) {
        advance(PERIOD, fixture);
        assertThat(runs).hasSize(tick);
      }
      assertThat(fixture.recordedTicks.subList(
              1, fixture.recordedTicks.size())) // the first entry is the start time
          .isEqualTo(runs);
      fixture.stop();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
      time.advance(PERIOD);
    }
    assertThat(runs).hasSize(5).doesNotHaveDuplicates().isSorted();
  }

  @Test
  void an_unreplicated_tick_does_not_run_and_is_retried() {
    try (ChildFixture fixture = started(OFTEN, Missed.RUN_ONCE, Map.of())) {
      fixture.mayTick.set(false);
      for (int tick = 0; tick < 3; tick++) {
        advance(PERIOD, fixture);
      }
      assertThat(runs).isEmpty();
      fixture.mayTick.set(true);
      advance(Duration.ofSeconds(1), fixture);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void ticks_before_the_first_start_do_not_count_as_missed() {
    try (ChildFixture fixture = started(LATE, Missed.RUN_ONCE, Map.of())) {
      assertThat(fixture.recordedTicks).hasSize(1);
      advance(ALMOST_AN_HOUR, fixture);
      assertThat(runs).isEmpty();
      advance(Duration.ofMinutes(1), fixture);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void many_missed_ticks_cause_one_run() {
    try (ChildFixture fixture = started(LATE, Missed.RUN_ONCE, lastRun(Duration.ofDays(-2)))) {
      advance(Duration.ZERO, fixture);
      assertThat(runs).hasSize(1);
      advance(ALMOST_AN_HOUR, fixture);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void missed_ticks_are_skipped_if_the_method_declares_it() {
    try (ChildFixture fixture = started(LATE, Missed.SKIP, lastRun(Duration.ofDays(-2)))) {
      advance(ALMOST_AN_HOUR, fixture);
      assertThat(runs).isEmpty();
      advance(Duration.ofMinutes(1), fixture);
      assertThat(runs).hasSize(1);
    }
  }

  /** The key is a stored format. */
  @Test
  void a_tick_that_has_waited_in_an_earlier_activation_is_not_skipped() {
    Map<String, Instant> ticks = new ConcurrentHashMap<>(lastRun(Duration.ofDays(-2)));
    ticks.put("tick#waiting", time.instant().minus(Duration.ofDays(1)));
    try (ChildFixture fixture = started(LATE, Missed.SKIP, ticks)) {
      advance(Duration.ZERO, fixture);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void a_tick_that_has_waited_and_run_makes_no_missed_tick_run() {
    Map<String, Instant> ticks = new ConcurrentHashMap<>(lastRun(Duration.ofDays(-2)));
    ticks.put("tick#waiting", time.instant().minus(Duration.ofDays(3)));
    try (ChildFixture fixture = started(LATE, Missed.SKIP, ticks)) {
      advance(ALMOST_AN_HOUR, fixture);
      assertThat(runs).isEmpty();
    }
  }

  @Test
  void a_periodic_run_that_a_leaving_node_has_recorded_is_due_until_it_has_begun() {
    Instant due = time.instant().minus(Duration.ofDays(1));
    SupervisedBean bean = BeanBuilder.from(SupervisedBean.of(
            "bean", CronBean.class, InstanceFactory.of(() -> new CronBean(runs, time))))
        .withSchedules(
            List.of(new TimedMethod(method(), Duration.ofHours(1), Duration.ofHours(1))), List.of())
        .build();
    for (Instant begun : List.of(due.minusSeconds(1), due)) {
      runs.clear();
      try (ChildFixture fixture =
          new ChildFixture(bean, Map.of("tick#due", due, "tick#begun", begun), time)) {
        fixture.start();
        await().atMost(SOON).until(time::hasPendingTasks);
        advance(ONE_MINUTE, fixture);
        assertThat(runs).hasSize(begun.equals(due) ? 0 : 1);
      }
    }
  }

  /** The ticks of the fixture never change, like those of a segment whose thread lags. */
  @Test
  void a_passivation_right_after_a_recorded_run_records_the_next_one() {
    SupervisedBean bean = BeanBuilder.from(SupervisedBean.of(
            "bean", CronBean.class, InstanceFactory.of(() -> new CronBean(runs, time))))
        .withSchedules(
            List.of(new TimedMethod(method(), Duration.ofHours(1), Duration.ofHours(1))), List.of())
        .build();
    try (ChildFixture fixture = new ChildFixture(bean, Map.of("tick#due", time.instant()), time)) {
      fixture.start();
      await().atMost(SOON).until(time::hasPendingTasks);
      advance(ONE_MINUTE, fixture);
      assertThat(runs).hasSize(1);

      assertThat(fixture.running().timers().recordDueTimes())
          .succeedsWithin(SOON)
          .isEqualTo(true);
      assertThat(fixture.recordedTicks.getLast()).isAfter(time.instant());
    }
  }

  @Test
  void ticks_run_by_a_node_with_a_fast_clock_are_not_repeated() {
    try (ChildFixture fixture = started(OFTEN, Missed.SKIP, lastRun(Duration.ofHours(1)))) {
      advance(ALMOST_AN_HOUR, fixture);
      assertThat(runs).isEmpty();
      advance(Duration.ofMinutes(2), fixture);
      assertThat(runs).isNotEmpty();
    }
  }

  @Test
  void a_clock_that_was_a_day_ahead_does_not_block_ticks() {
    try (ChildFixture fixture = started(OFTEN, Missed.RUN_ONCE, lastRun(Duration.ofDays(1)))) {
      advance(PERIOD, fixture);
      assertThat(runs).hasSize(1);
      time.advance(Duration.ofDays(1));
      fixture.call("rest");
      time.shiftWallClock(Duration.ofDays(-1));
      runs.clear();
      advance(ONE_MINUTE, fixture); // the timer reads the clock again within this time
      advance(PERIOD, fixture);
      assertThat(runs).isNotEmpty();
    }
  }

  @Test
  void a_paused_method_runs_no_tick_until_it_is_resumed() {
    Map<String, Instant> ticks = new ConcurrentHashMap<>(lastRun(Duration.ofDays(-2)));
    ticks.put(TimerPause.tickKey("tick"), time.instant());
    try (ChildFixture fixture = started(OFTEN, Missed.RUN_ONCE, ticks)) {
      advance(Duration.ZERO, fixture);
      advance(PERIOD, fixture);
      assertThat(runs).isEmpty();
      ticks.remove(TimerPause.tickKey("tick"));
      advance(PERIOD, fixture);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void a_due_tick_is_dropped_when_the_entry_gets_a_later_one() {
    Map<String, Instant> ticks = new ConcurrentHashMap<>(lastRun(Duration.ofDays(-2)));
    try (ChildFixture fixture = started(LATE, Missed.RUN_ONCE, ticks)) {
      ticks.putAll(lastRun(Duration.ZERO));
      advance(Duration.ZERO, fixture);
      advance(ALMOST_AN_HOUR, fixture);
      assertThat(runs).isEmpty();
      advance(ONE_MINUTE, fixture);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void a_failing_cron_schedule_is_queried_again() {
    AtomicInteger queries = new AtomicInteger();
    TickSchedule failing = after -> {
      if (queries.incrementAndGet() == 2) {
        throw new IllegalStateException("made up");
      }
      return OFTEN.next(after);
    };
    try (ChildFixture fixture = started(failing, Missed.RUN_ONCE, Map.of())) {
      advance(PERIOD, fixture);
      assertThat(queries).hasValue(2);
      assertThat(runs).isEmpty();
      advance(Duration.ofSeconds(1), fixture);
      assertThat(runs).hasSize(1);
      assertThat(fixture.running().isActive()).isTrue();
    }
  }

  @Test
  void an_exhausted_cron_schedule_does_not_stop_the_child() {
    try (ChildFixture fixture = createFixture(NEVER, Missed.RUN_ONCE, Map.of())) {
      fixture.start();
      assertThat(fixture.running().isActive()).isTrue();
      assertThat(runs).isEmpty();
    }
  }

  /** Advances the time and waits for the work that became due, using a call that queues behind it. */
  private void advance(Duration period, ChildFixture fixture) {
    time.advance(period);
    fixture.call("rest");
  }

  private Map<String, Instant> lastRun(Duration fromNow) {
    return Map.of("tick", time.instant().plus(fromNow));
  }

  /** A child that waits for its first tick. */
  private ChildFixture started(TickSchedule schedule, Missed missed, Map<String, Instant> ticks) {
    ChildFixture fixture = createFixture(schedule, missed, ticks);
    fixture.start();
    await().atMost(SOON).until(time::hasPendingTasks);
    return fixture;
  }

  private ChildFixture createFixture(
      TickSchedule schedule, Missed missed, Map<String, Instant> ticks) {
    InstanceFactory factory = InstanceFactory.of(() -> new CronBean(runs, time));
    SupervisedBean bean = BeanBuilder.from(SupervisedBean.of("bean", CronBean.class, factory))
        .withCrons(List.of(new CronMethod(method(), schedule, missed, "")))
        .build();
    return new ChildFixture(bean, ticks, time);
  }

  private static Method method() {
    try {
      Method tick = CronBean.class.getDeclaredMethod("tick");
      tick.setAccessible(true);
      return tick;
    } catch (NoSuchMethodException impossible) {
      throw new AssertionError(impossible);
    }
  }

  record CronBean(List<Instant> runs, InstantSource time) {

    void tick() {
      runs.add(time.instant());
    }

    void rest() {}
  }
}
