package io.supervised.cdi.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AcceptUnsafe;
import io.supervised.Cron;
import io.supervised.Every;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.TimeLimit;
import io.supervised.cdi.LogBook;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TickSchedule;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.bean.TimerRules;
import jakarta.ejb.Schedule;
import jakarta.ejb.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchedulesTest {

  private static final Instant NOON = Instant.parse("2026-11-25T12:00:00Z");

  private final List<String> errors = new ArrayList<>();

  private SupervisedBean read(Class<?> type, Map<String, String> config) {
    return Schedules.of(type, key -> Optional.ofNullable(config.get(key)), List.of(), errors::add)
        .applyTo(SupervisedBean.of("jobs", type, InstanceFactory.of(Object::new)));
  }

  static class Configured {
    @Cron(value = "${nightly:0 ${hour:3} * * *}", zone = "${zone:UTC}")
    void nightly() {}

    @Every("${poll}")
    void poll() {}

    @Every("off")
    void never() {}
  }

  @Test
  void placeholders_take_the_configured_value_or_their_default() {
    SupervisedBean bean = read(Configured.class, Map.of("poll", "5s", "zone", "Europe/Berlin"));
    assertThat(bean.timers())
        .extracting(TimedMethod::period)
        .containsExactly(Duration.ofSeconds(5));
    assertThat(bean.crons().get(0).schedule().next(NOON))
        .contains(Instant.parse("2026-11-26T02:00:00Z"));
    assertThat(bean.crons().get(0).tickKey()).isEqualTo("nightly 0 3 * * * Europe/Berlin");
    assertThat(errors).isEmpty();
  }

  @Test
  void off_removes_a_schedule() {
    assertThat(
            read(Configured.class, Map.of("poll", "OFF", "nightly", "disabled")).hasOwnWork())
        .isFalse();
    assertThat(errors).isEmpty();
    assertThat(TimerRules.definitionErrors(Configured.class)).isEmpty();
  }

  @Test
  void an_unset_key_or_an_invalid_value_is_one_error_that_names_the_key() {
    read(Configured.class, Map.of());
    read(Configured.class, Map.of("poll", "soon", "nightly", "at three"));
    assertThat(errors)
        .satisfiesExactly(
            unset -> assertThat(unset).contains("${poll}"),
            period -> assertThat(period).contains("${poll}", "soon"),
            cron -> assertThat(cron).contains("${nightly", "at three"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"${", "${}", "${:5s}", "${a:${b:5s}"})
  void a_malformed_placeholder_is_rejected(String text) {
    assertThatThrownBy(() -> new Placeholders(Optional::of).expand(text))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @TimeLimit("${limit:1m}")
  static class Limited {
    @Every(value = "1h", initialDelay = "${delay:}")
    void poll() {}

    @Every("off")
    @TimeLimit("5s")
    void never() {}

    @Schedule
    @TimeLimit("5s")
    void nightly() {}

    @Receive
    @TimeLimit("off")
    void on(String message) {}
  }

  @Test
  void the_time_limit_of_a_method_overrides_that_of_its_bean() {
    SupervisedBean bean = read(Limited.class, Map.of("limit", "2m"));

    assertThat(bean.timeLimits().methods().entrySet())
        .extracting(limit -> limit.getKey().getName() + " " + limit.getValue())
        .containsExactlyInAnyOrder("poll PT2M", "nightly PT5S");
    assertThat(bean.timeLimits().tasks()).hasMinutes(2);
    assertThat(errors).isEmpty();
  }

  @Test
  void the_initial_delay_is_one_period_unless_it_is_set() {
    assertThat(read(Limited.class, Map.of()).timers().get(0).initialDelay()).hasHours(1);
    assertThat(read(Limited.class, Map.of("delay", "0s")).timers().get(0).initialDelay())
        .isZero();
    assertThat(errors).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1s", "soon", "366d"})
  void an_invalid_delay_or_limit_is_one_error_that_names_the_key(String value) {
    read(Limited.class, Map.of("delay", value, "limit", value));

    assertThat(errors)
        .satisfiesExactly(
            delay -> assertThat(delay).contains("${delay", value),
            limit -> assertThat(limit).contains("${limit", value));
  }

  static class WronglyLimited {
    @Run
    @TimeLimit("5s")
    void loop() {}

    @Every(value = "1s", initialDelay = "never")
    void poll() {}
  }

  @Test
  void a_limit_that_would_have_no_effect_and_an_invalid_literal_are_errors() {
    read(WronglyLimited.class, Map.of());

    assertThat(errors).singleElement().asString().contains("loop()", "@TimeLimit");
    assertThat(TimerRules.definitionErrors(WronglyLimited.class))
        .singleElement()
        .asString()
        .contains("poll()", "never");
  }

  static class Migrated {
    @Schedule(hour = "18", timezone = "UTC", persistent = false)
    @Schedule(hour = "6", timezone = "UTC", persistent = false)
    void twice() {}

    @Schedule
    void withTimer(Timer timer) {}

    @Schedule(hour = "24")
    void late() {}

    @Schedule(dayOfMonth = "30", month = "Feb")
    void never() {}

    @Schedule(timezone = "Atlantis")
    void nowhere() {}

    @Schedule(hour = "24")
    @Every("1h")
    void replaced() {}

    @Schedule
    @AcceptUnsafe("SUPV02803")
    void accepted(Timer timer) {}
  }

  @Test
  void ejb_schedules_of_a_method_are_merged() {
    assertThat(read(Migrated.class, Map.of()).crons()).singleElement().satisfies(twice -> {
      assertThat(twice.missed()).isEqualTo(Cron.Missed.SKIP);
      Instant first = twice.schedule().next(NOON).orElseThrow();
      assertThat(first).isEqualTo("2026-11-25T18:00:00Z");
      assertThat(twice.schedule().next(first)).contains(Instant.parse("2026-11-26T06:00:00Z"));
    });
  }

  @Test
  void unmappable_ejb_schedules_are_hazards_unless_no_run_is_lost() {
    try (LogBook log = new LogBook()) {
      assertThat(
              Schedules.of(Migrated.class, Optional::of, List.of(), errors::add).hazards())
          .hasSize(3)
          .asString()
          .contains("SUPV02803", "withTimer()", "late()", "nowhere()");
      assertThat(log.lines())
          .filteredOn(line -> line.contains("SUPV02803"))
          .hasSize(2)
          .asString()
          .contains("never()", "replaced()");
    }
    assertThat(errors).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      30/10;*;*;*;*;*;*            | 2026-11-25T12:00:50.5+01:00 | 2026-11-25T12:01:30+01:00
      0;*/14;1, 2;*;*;*;*          | 2026-11-25T01:56+01:00 | 2026-11-25T02:00+01:00
      0;0;0;Last;Feb;*;2028-2030   | 2026-11-25T12:00+01:00 | 2028-02-29T00:00+01:00
      0;0;0;-3;*;*;*               | 2026-11-25T12:00+01:00 | 2026-11-27T00:00+01:00
      0;0;0;-2--1;*;*;*            | 2026-11-29T12:00+01:00 | 2026-12-29T00:00+01:00
      0;0;0;27-3;*;*;*             | 2026-11-30T12:00+01:00 | 2026-12-01T00:00+01:00
      0;0;0;2nd Fri;*;*;*          | 2026-11-25T12:00+01:00 | 2026-12-11T00:00+01:00
      0;0;0;5th Fri;*;*;*          | 2026-11-25T12:00+01:00 | 2027-01-29T00:00+01:00
      0;0;0;Last Thu;*;*;*         | 2026-11-25T12:00+01:00 | 2026-11-26T00:00+01:00
      0;0;0;*;*;Fri-Mon;*          | 2026-11-30T12:00+01:00 | 2026-12-04T00:00+01:00
      0;0;0;*;*;0;*                | 2026-11-25T12:00+01:00 | 2026-11-29T00:00+01:00
      0;0;0;1;*;7;*                | 2026-11-25T12:00+01:00 | 2026-11-29T00:00+01:00
      0;30;2;*;*;*;*               | 2027-03-27T12:00+01:00 | 2027-03-28T03:00+02:00
      0;30;*;*;*;*;*               | 2027-03-28T01:30+01:00 | 2027-03-28T03:30+02:00
      0;30;2;*;*;*;*               | 2026-10-25T02:10+01:00 | 2026-10-26T02:30+01:00
      0;30;*;*;*;*;*               | 2026-10-25T02:30+02:00 | 2026-10-25T02:30+01:00
      0;30;0-23;*;*;*;*            | 2026-10-25T02:30+02:00 | 2026-10-25T02:30+01:00
      """)
  void calendar_expressions_have_their_ejb_meaning(
      String fields, OffsetDateTime after, OffsetDateTime next) {
    TickSchedule times =
        new CalendarTimetable(List.of(fields.split(";")), ZoneId.of("Europe/Berlin"));
    assertThat(times.next(after.toInstant())).contains(next.toInstant());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "60", "*/0", "1,", "1 2", "1-2-3", "-1", "*,1", "Mon"})
  void an_invalid_attribute_is_rejected_by_name(String minute) {
    assertThatThrownBy(() -> CalendarField.MINUTE.parse(minute)).hasMessageContaining("minute");
  }
}
