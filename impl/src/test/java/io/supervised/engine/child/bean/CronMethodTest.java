package io.supervised.engine.child.bean;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Cron;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CronMethodTest {
  private static final Instant LAST = Instant.ofEpochSecond(0);
  private static final Instant DEPLOYED = Instant.ofEpochSecond(90);

  private final CronMethod eachMinute = new CronMethod(
      Runnable.class.getMethods()[0],
      after -> Optional.of(Instant.ofEpochSecond((after.getEpochSecond() / 60 + 1) * 60)),
      Cron.Missed.RUN_ONCE,
      "new");

  @Test
  void a_changed_expression_begins_with_its_first_tick_after_the_deployment() {
    Map<String, Instant> ticks = Map.of("run", LAST, "run old", LAST);

    assertThat(eachMinute.dueTime(ticks, DEPLOYED)).contains(Instant.ofEpochSecond(120));
  }

  @Test
  void an_unchanged_or_unrecorded_expression_catches_up_on_a_missed_tick() {
    assertThat(
            eachMinute.dueTime(Map.of("run", LAST, "run new", LAST), DEPLOYED).orElseThrow())
        .isBeforeOrEqualTo(DEPLOYED);
    assertThat(eachMinute.dueTime(Map.of("run", LAST), DEPLOYED).orElseThrow())
        .isBeforeOrEqualTo(DEPLOYED);
  }
}
