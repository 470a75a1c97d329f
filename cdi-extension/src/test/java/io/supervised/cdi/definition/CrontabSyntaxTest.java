package io.supervised.cdi.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.parser.CronParser;
import io.supervised.engine.child.ledger.CronRule;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
  void each_listed_time_fires_once_when_the_clocks_go_back() {
    assertThat(times("0,30 2 * * *", "2027-10-30T12:00:00Z"))
        .containsExactly("2027-10-31T00:00:00Z", "2027-10-31T00:30:00Z", "2027-11-01T01:00:00Z");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0 9 * * SUN-THU       | 0 9 * * 0,1,2,3,4
      0 12,22-6/4 * * *     | 0 12,22,2,6 * * *
      0 0 30-2 nov-Feb *    | 0 0 30,31,1,2 11,12,1,2 *
      30  7 * * mon-FRI     | 30  7 * * mon-FRI
      0 0 * * SUN-SUN,5-7/2 | 0 0 * * SUN-SUN,5-7/2
      """)
  void a_rule_is_stored_in_a_form_that_the_library_reads_without_help(String given, String stored) {
    assertThat(new CronRule(given, "UTC").portable()).isEqualTo(new CronRule(stored, "UTC"));
    assertThatNoException()
        .isThrownBy(() -> new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX))
            .parse(stored));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 24-6 * * *",
        "0 22-6/0 * * *",
        "0 22-6/ * * *",
        "0 1-6/ * * *",
        "0 22-6-1 * * *",
        "0 $1 * * *",
        "0 0 5-0 * *",
        "0 0 * * SUN-DEC",
        "0 0 * * * 5-1",
        "0 1 * * * || 0 2 * * *"
      })
  void a_malformed_expression_is_refused(String expression) {
    assertThatThrownBy(() -> new CronRule(expression, "UTC").nextAfter(0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("SUPV07420", expression);
  }

  @Test
  void the_next_time_is_whole_and_later_also_just_after_an_occurrence() {
    assertThat(times("30 7 * * MON-FRI", "2027-01-07T06:30:00.250Z"))
        .containsExactly("2027-01-08T06:30:00Z", "2027-01-11T06:30:00Z", "2027-01-12T06:30:00Z");
  }
}
