package io.supervised.cdi.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.supervised.Supervised;
import io.supervised.cdi.definition.Schedules;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

class ScheduledMapperTest {

  private static final Instant START = Instant.parse("2030-01-01T00:00:10Z");

  @Supervised
  static class Valid {
    @Scheduled(every = "${period:5M}")
    void periodic() {}

    @Scheduled(every = "1s", delayed = "1h")
    void delayed() {}

    @Scheduled(cron = "${nightly:0 0 3 * * ?}", timeZone = "Europe/Berlin")
    void nightly() {}
  }

  @Supervised
  static class Invalid {
    @Scheduled(every = "1s")
    void parameter(ScheduledExecution execution) {}

    @Scheduled(every = "1s", skipExecutionIf = Scheduled.SkipPredicate.class)
    void skipped() {}

    @Scheduled(every = "0s")
    void zero() {}

    @Scheduled(cron = "often")
    void unreadable() {}

    @Scheduled(every = "{missing}")
    void unset() {}

    @Scheduled
    void empty() {}
  }

  private final List<String> errors = new ArrayList<>();

  @Test
  void periods_delays_and_zones_determine_the_first_tick() {
    assertThat(firstTicks(Valid.class, Map.of()))
        .containsOnly(
            "periodic 2030-01-01T00:05:00Z",
            "delayed 2030-01-01T01:00:10Z",
            "nightly 2030-01-01T02:00:00Z");
    assertThat(errors).isEmpty();
  }

  @Test
  void the_configuration_selects_the_syntax_and_switches_schedules_off() {
    assertThat(firstTicks(
            Valid.class,
            Map.of(
                "period", "off", "nightly", "30 4 * * *", "quarkus.scheduler.cron-type", "unix")))
        .hasSize(2)
        .contains("nightly 2030-01-01T03:30:00Z");
    assertThat(firstTicks(Valid.class, Map.of("quarkus.scheduler.enabled", "false")))
        .isEmpty();
    assertThat(errors).isEmpty();
  }

  @Test
  void a_range_wraps_in_the_syntax_of_quartz() {
    assertThat(firstTicks(Valid.class, Map.of("nightly", "0 0 12,22-6 ? DEC-FEB SAT-TUE/3")))
        .contains("nightly 2030-01-01T01:00:00Z");
  }

  @Test
  void each_schedule_that_cannot_be_mapped_is_one_error() {
    assertThat(firstTicks(Invalid.class, Map.of())).isEmpty();
    assertThat(errors)
        .hasSize(6)
        .asString()
        .contains("parameter()", "skipped()", "zero()", "unreadable()", "unset()", "empty()");
  }

  private List<String> firstTicks(Class<?> bean, Map<String, String> settings) {
    Config config = new SmallRyeConfigBuilder().withDefaultValues(settings).build();
    return Schedules.of(
            bean,
            key -> Optional.ofNullable(settings.get(key)),
            List.of(new ScheduledMapper(config, START)),
            errors::add)
        .applyTo(new SupervisedBean("bean", bean, 1, false, true, InstanceFactory.of(Object::new)))
        .crons()
        .stream()
        .map(cron -> cron.name() + " " + cron.schedule().next(START).orElseThrow())
        .toList();
  }
}
