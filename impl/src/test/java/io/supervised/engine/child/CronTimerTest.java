package io.supervised.engine.child;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Cron.Missed;
import io.supervised.engine.bean.CronMethod;
import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.bean.Timetable;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Methods that run by a timetable. */
@Tag("proves:cron")
class CronTimerTest {

  private static final Duration PERIOD = Duration.ofSeconds(2);
  private static final Duration ONE_MINUTE = Duration.ofMinutes(1);
  private static final Duration ALMOST_AN_HOUR = Duration.ofMinutes(59);
  private static final Timetable OFTEN = after -> Optional.of(Instant.ofEpochSecond(
      (after.getEpochSecond() / PERIOD.toSeconds() + 1) * PERIOD.toSeconds()));
  private static final Timetable LATE = after -> Optional.of(after.plus(Duration.ofHours(1)));
  private static final Timetable NEVER = after -> Optional.empty();

  private final HandClock time = new HandClock();
  private final List<Instant> runs = new CopyOnWriteArrayList<>();

  @Test
  void each_tick_is_noted_before_it_runs_and_runs_once() {
    try (ChildLab lab = started(OFTEN, Missed.RUN_ONCE, Map.of())) {
      for (int tick = 1; tick <= 5; tick++) {
        pass(PERIOD, lab);
        assertThat(runs).hasSize(tick);
      }
      assertThat(lab.noted.subList(1, lab.noted.size())) // the first: from when on
          .isEqualTo(runs);
      lab.stop();
      await().atMost(SOON).untilAsserted(() -> assertThat(lab.diary).endsWith("ended as asked"));
      time.advance(PERIOD);
    }
    assertThat(runs).hasSize(5).doesNotHaveDuplicates().isSorted();
  }

  @Test
  void a_tick_that_not_all_members_know_of_does_not_run_and_is_tried_again() {
    try (ChildLab lab = started(OFTEN, Missed.RUN_ONCE, Map.of())) {
      lab.mayTick.set(false);
      for (int tick = 0; tick < 3; tick++) {
        pass(PERIOD, lab);
      }
      assertThat(runs).isEmpty();
      lab.mayTick.set(true);
      pass(Duration.ofSeconds(1), lab);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void before_the_first_start_no_tick_was_missed() {
    try (ChildLab lab = started(LATE, Missed.RUN_ONCE, Map.of())) {
      assertThat(lab.noted).hasSize(1);
      pass(ALMOST_AN_HOUR, lab);
      assertThat(runs).isEmpty();
      pass(Duration.ofMinutes(1), lab);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void many_missed_ticks_are_made_up_for_by_one_run() {
    try (ChildLab lab = started(LATE, Missed.RUN_ONCE, lastRun(Duration.ofDays(-2)))) {
      pass(Duration.ZERO, lab);
      assertThat(runs).hasSize(1);
      pass(ALMOST_AN_HOUR, lab);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void missed_ticks_are_left_out_if_the_method_says_so() {
    try (ChildLab lab = started(LATE, Missed.SKIP, lastRun(Duration.ofDays(-2)))) {
      pass(ALMOST_AN_HOUR, lab);
      assertThat(runs).isEmpty();
      pass(Duration.ofMinutes(1), lab);
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void ticks_that_a_node_whose_clock_is_ahead_has_run_are_not_run_again() {
    try (ChildLab lab = started(OFTEN, Missed.SKIP, lastRun(Duration.ofHours(1)))) {
      pass(ALMOST_AN_HOUR, lab);
      assertThat(runs).isEmpty();
      pass(Duration.ofMinutes(2), lab);
      assertThat(runs).isNotEmpty();
    }
  }

  @Test
  void a_clock_that_was_a_day_ahead_does_not_keep_ticks_from_running() {
    try (ChildLab lab = started(OFTEN, Missed.RUN_ONCE, lastRun(Duration.ofDays(1)))) {
      pass(PERIOD, lab);
      assertThat(runs).hasSize(1);
      time.advance(Duration.ofDays(1));
      lab.call("rest");
      time.putRight(Duration.ofDays(-1));
      runs.clear();
      pass(ONE_MINUTE, lab); // in which it looks at the clock again
      pass(PERIOD, lab);
      assertThat(runs).isNotEmpty();
    }
  }

  @Test
  void a_timetable_that_fails_is_told_of_and_asked_again() {
    AtomicInteger asked = new AtomicInteger();
    Timetable failing = after -> {
      if (asked.incrementAndGet() == 2) {
        throw new IllegalStateException("made up");
      }
      return OFTEN.next(after);
    };
    try (ChildLab lab = started(failing, Missed.RUN_ONCE, Map.of())) {
      pass(PERIOD, lab);
      assertThat(asked).hasValue(2);
      assertThat(runs).isEmpty();
      pass(Duration.ofSeconds(1), lab);
      assertThat(runs).hasSize(1);
      assertThat(lab.running().isActive()).isTrue();
    }
  }

  @Test
  void a_timetable_that_is_over_ends_nothing() {
    try (ChildLab lab = lab(NEVER, Missed.RUN_ONCE, Map.of())) {
      lab.start();
      assertThat(lab.running().isActive()).isTrue();
      assertThat(runs).isEmpty();
    }
  }

  /** Returns when all that became due meanwhile has run: the child does one thing after the other. */
  private void pass(Duration period, ChildLab lab) {
    time.advance(period);
    lab.call("rest");
  }

  private Map<String, Instant> lastRun(Duration fromNow) {
    return Map.of("tick", time.instant().plus(fromNow));
  }

  /** A child that waits for its first tick. */
  private ChildLab started(Timetable times, Missed missed, Map<String, Instant> ticks) {
    ChildLab lab = lab(times, missed, ticks);
    lab.start();
    await().atMost(SOON).until(time::isWaitedFor);
    return lab;
  }

  private ChildLab lab(Timetable times, Missed missed, Map<String, Instant> ticks) {
    InstanceFactory factory = InstanceFactory.of(() -> new Clockwork(runs, time));
    SupervisedBean bean = SupervisedBean.of("bean", Clockwork.class, factory)
        .running(List.of(new CronMethod(method(), times, missed)));
    return new ChildLab(bean, ticks, time);
  }

  private static Method method() {
    try {
      Method tick = Clockwork.class.getDeclaredMethod("tick");
      tick.setAccessible(true);
      return tick;
    } catch (NoSuchMethodException impossible) {
      throw new AssertionError(impossible);
    }
  }

  record Clockwork(List<Instant> runs, InstantSource time) {

    void tick() {
      runs.add(time.instant());
    }

    void rest() {}
  }
}
