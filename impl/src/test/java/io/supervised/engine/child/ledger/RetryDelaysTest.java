package io.supervised.engine.child.ledger;

import static io.supervised.engine.child.ledger.RetryDelays.EXACT;
import static io.supervised.engine.child.ledger.RetryDelays.SPREAD;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryDelaysTest {

  private static final Duration FIRST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofSeconds(45);

  @Test
  void the_delay_doubles_up_to_the_limit() {
    assertThat(Stream.of(1, 2, 3, 4, Integer.MAX_VALUE)
            .map(failures -> EXACT.after(FIRST, LONGEST, failures).toSeconds()))
        .containsExactly(10L, 20L, 40L, 45L, 45L);
    assertThat(SPREAD.after(LONGEST, FIRST, 3)).isEqualTo(LONGEST);
    assertThat(SPREAD.after(Duration.ZERO, LONGEST, 100)).isZero();
    assertThat(SPREAD.after(FIRST, ChronoUnit.FOREVER.getDuration(), 100)).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"1, 10000, 12500", "3, 40000, 45000"})
  void a_spread_delay_is_never_earlier_and_never_exceeds_the_limit(
      int failures, long least, long most) {
    Set<Long> delays = Stream.generate(
            () -> SPREAD.after(FIRST, LONGEST, failures).toMillis())
        .limit(1_000)
        .collect(Collectors.toSet());

    assertThat(delays)
        .hasSizeGreaterThan(100)
        .allSatisfy(delay -> assertThat(delay).isBetween(least, most));
  }
}
