package io.supervised.cdi.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.ledger.CronRule;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CrontabSyntaxTest {

  private static List<String> times(String expression, String after) {
    CronRule rule = new CronRule(expression, "Europe/Berlin");
    return LongStream.iterate(Instant.parse(after).toEpochMilli(), rule::nextAfter)
        .skip(1)
        .limit(3)
        .mapToObj(time -> Instant.ofEpochMilli(time).toString())
        .toList();
  }

  @Test
  void a_daily_reminder_fires_once_on_the_days_on_which_the_clocks_change() {
    assertThat(times("30 2 * * *", "2027-03-27T00:00:00Z"))
        .containsExactly("2027-03-27T01:30:00Z", "2027-03-28T01:00:00Z", "2027-03-29T00:30:00Z");
    assertThat(times("30 2 * * *", "2027-10-30T00:00:00Z"))
        .containsExactly("2027-10-30T00:30:00Z", "2027-10-31T00:30:00Z", "2027-11-01T01:30:00Z");
  }

  @Test
  void the_next_time_is_whole_and_later_also_just_after_an_occurrence() {
    assertThat(times("30 7 * * MON-FRI", "2027-01-07T06:30:00.250Z"))
        .containsExactly("2027-01-08T06:30:00Z", "2027-01-11T06:30:00Z", "2027-01-12T06:30:00Z");
  }
}
