package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Cron;
import io.supervised.cdi.definition.CronTimetable;
import io.supervised.cdi.definition.Schedules;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TickSchedule;
import io.supervised.engine.testing.WithoutLibrary;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cron expressions as crontabs have them, and what the container says to those that are none. */
@Tag("proves:cron")
class CronTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 3 * * *      | 2026-11-25T12:00:00Z | 2026-11-26T02:00:00Z",
        "*/15 * * * *   | 2026-11-25T12:00:00Z | 2026-11-25T12:15:00Z",
        "*/15 * * * *   | 2026-11-25T12:14:59.999Z | 2026-11-25T12:15:00Z",
        "0 9 * * MON-FRI | 2026-11-27T08:00:00Z | 2026-11-30T08:00:00Z",
        "0 9 1,15 * *   | 2026-11-25T12:00:00Z | 2026-12-01T08:00:00Z",
        "0 9 * * 0      | 2026-11-25T12:00:00Z | 2026-11-29T08:00:00Z",
        "0 9 * * 7      | 2026-11-25T12:00:00Z | 2026-11-29T08:00:00Z",
      })
  void the_next_tick_is_strictly_later_and_in_the_time_zone(
      String expression, Instant after, Instant next) {
    assertThat(CronTimetable.of(expression, BERLIN).next(after)).contains(next);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "30 2 * * *    | Europe/Berlin    | 2027-03-27T12:00:00Z | 2027-03-28T03:00+02:00",
        "30 2 * * *    | Europe/Berlin    | 2027-03-28T01:00:00Z | 2027-03-29T02:30+02:00",
        "0 0 * * *     | Africa/Cairo     | 2026-04-23T12:00:00Z | 2026-04-24T01:00+03:00",
        "0 0 * * *     | America/Santiago | 2026-09-05T12:00:00Z | 2026-09-06T01:00-03:00",
        "0,30 2 * * *  | Europe/Berlin    | 2027-03-28T01:00:00Z | 2027-03-29T02:00+02:00",
        "0 2,3 * * *   | Europe/Berlin    | 2027-03-28T01:00:00Z | 2027-03-29T02:00+02:00",
        "30 * * * *    | Europe/Berlin    | 2027-03-28T00:30:00Z | 2027-03-28T03:30+02:00",
        "*/20 * * * *  | Europe/Berlin    | 2027-03-28T00:40:00Z | 2027-03-28T03:00+02:00",
      })
  void what_clocks_leave_out_when_they_are_put_forward_comes_at_the_end_of_the_gap(
      String expression, ZoneId zone, Instant after, OffsetDateTime next) {
    assertThat(CronTimetable.of(expression, zone).next(after)).contains(next.toInstant());
  }

  @ParameterizedTest
  @ValueSource(strings = {"30 2 * * *", "*/10 * * * *", "0 * * * *", "0 3 * * *"})
  void ticks_go_on_one_after_the_other_where_clocks_are_put_forward_and_back(String expression) {
    TickSchedule times = CronTimetable.of(expression, BERLIN);
    for (String day : List.of("2026-03-28T12:00:00Z", "2026-10-24T12:00:00Z")) {
      Instant tick = Instant.parse(day);
      Instant end = tick.plusSeconds(3 * 86_400);
      int ticks = 0;
      while (tick.isBefore(end)) {
        Instant next = times.next(tick).orElseThrow();
        assertThat(next).isAfter(tick);
        tick = next;
        ticks++;
      }
      assertThat(ticks).isGreaterThan(2);
    }
  }

  @Test
  void what_is_no_expression_is_refused_with_the_reason() {
    assertThatThrownBy(() -> CronTimetable.of("61 * * * *", BERLIN))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("61");
  }

  @Test
  void the_methods_of_a_bean_are_found_and_those_that_can_not_be_are_told() {
    List<String> objections = new ArrayList<>();
    List<CronMethod> methods = Schedules.of(Nightly.class, Optional::of, List.of(), objections::add)
        .applyTo(SupervisedBean.of("nightly", Nightly.class, InstanceFactory.of(Nightly::new)))
        .crons();
    assertThat(methods)
        .extracting(method -> method.method().getName())
        .containsExactlyInAnyOrder("clean", "leap");
    assertThat(methods).extracting(CronMethod::missed).containsOnlyOnce(Cron.Missed.SKIP);
    assertThat(objections)
        .satisfiesExactlyInAnyOrder(
            odd -> assertThat(odd)
                .startsWith(
                    "its method odd() has @Cron(\"at three\"), which is not a cron expression"),
            never -> assertThat(never)
                .isEqualTo(
                    "its method never() has @Cron(\"0 0 30 2 *\"), a date that does not exist: correct it"),
            nowhere -> assertThat(nowhere)
                .startsWith("its method nowhere() has @Cron with the zone 'Europe/Atlantis'"));
  }

  @Test
  void an_application_without_the_library_that_reads_expressions_is_told_which_one_it_is()
      throws Exception {
    List<String> objections = new ArrayList<>();
    Consumer<String> told = objections::add;
    ClassLoader without = new WithoutLibrary("com.cronutils.", "io.supervised.cdi.definition.");
    Method of = without
        .loadClass(Schedules.class.getName())
        .getDeclaredMethod("of", Class.class, Function.class, List.class, Consumer.class);
    Function<String, Optional<String>> config = Optional::of;
    of.invoke(null, Nightly.class, config, List.of(), told);
    assertThat(objections)
        .contains("its method clean() has @Cron: add com.cronutils:cron-utils, which reads its"
            + " expression, to the application");
  }

  static class Nightly {

    @Cron(value = "0 3 * * *", missed = Cron.Missed.SKIP)
    void clean() {}

    @Cron("at three")
    void odd() {}

    @Cron("0 0 30 2 *")
    void never() {}

    @Cron("0 0 29 2 *")
    void leap() {}

    @Cron(value = "0 3 * * *", zone = "Europe/Atlantis")
    void nowhere() {}
  }
}
