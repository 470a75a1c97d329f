package io.supervised.engine.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  @ParameterizedTest
  @CsvSource({
    "500ms, PT0.5S",
    "5s, PT5S",
    "5S, PT5S",
    "5 s, PT5S",
    "10m, PT10M",
    "2h, PT2H",
    "7d, P7D",
    "0s, PT0S",
    "1.5s, PT1.5S",
    "1h30m, PT90M",
    "1m 5ms, PT60.005S",
    "PT5M, PT5M",
    "p1d, P1D"
  })
  void units_and_iso_8601_are_understood(String text, Duration expected) {
    assertThat(Durations.parse(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "5000",
        "s",
        "5M",
        "5mo",
        "-5s",
        "1,500s",
        "1h30",
        "5s5s",
        "5s1m",
        "5s # soon",
        "1e3s",
        "999999999999d",
        "0.0000001ms"
      })
  void ambiguous_or_malformed_text_is_refused(String text) {
    assertThatThrownBy(() -> Durations.parse(text)).isInstanceOf(DateTimeParseException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0s",
    "PT0.0005S, 0.5ms",
    "PT0.5S, 500ms",
    "PT1.5S, 1.5s",
    "PT10S, 10s",
    "PT66S, 1m 6s",
    "PT1H5S, 1h 5s",
    "P365D, 365d"
  })
  void a_printed_duration_can_be_parsed(Duration duration, String text) {
    assertThat(Durations.format(duration)).isEqualTo(text);
    assertThat(Durations.parse(text)).isEqualTo(duration);
  }

  @Test
  void invalid_arguments_can_be_printed() {
    assertThat(new DurationText(Duration.ofMillis(-1500))).hasToString("-1.5s");
    assertThat(new DurationText(Duration.ofSeconds(Long.MIN_VALUE)).toString()).startsWith("-1067");
    assertThat(new DurationText(null)).hasToString("null");
  }
}
