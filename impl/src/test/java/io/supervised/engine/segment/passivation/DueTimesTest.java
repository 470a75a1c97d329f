package io.supervised.engine.segment.passivation;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.segment.passivation.DueTimes.Due;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DueTimesTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 500})
  void more_children_than_fit_are_each_returned_once_and_on_time(int seconds) {
    Random random = new Random(1);
    Map<String, Due> passivated = new HashMap<>();
    IntStream.range(0, 5 * DueTimes.CAPACITY)
        .forEach(number -> passivated.put(
            "c" + number,
            new Due(Instant.ofEpochSecond(random.nextInt(seconds)), "c" + number, "")));
    DueTimes times = new DueTimes();
    passivated.values().forEach(times::add);

    List<String> returned = new ArrayList<>();
    for (int second = 0; second < seconds; second++) {
      Instant now = Instant.ofEpochSecond(second);
      while (times.hasDue(now) || times.needsRefill(now)) {
        assertThat(times.nextCheck()).isBeforeOrEqualTo(now);
        if (times.needsRefill(now)) {
          Due from = times.beginRefill(false);
          passivated.values().stream().filter(due -> due.compareTo(from) >= 0).forEach(times::add);
        }
        times.poll(now).map(Due::child).ifPresent(child -> {
          assertThat(passivated.get(child).time()).isEqualTo(now);
          returned.add(child);
        });
      }
    }
    assertThat(returned).hasSize(passivated.size()).doesNotHaveDuplicates();
  }

  @Test
  void unread_times_are_refilled_shortly_before_they_are_due_and_need_no_check_until_then() {
    Instant unread = Instant.ofEpochSecond(1_000);
    DueTimes times = new DueTimes();
    times.add(new Due(unread.plusSeconds(1), "after an unread one", ""));
    times.cutOff(unread);
    times.add(new Due(unread, "among the unread ones", ""));

    assertThat(times.hasDue(Instant.MAX)).isFalse();
    assertThat(times.nextCheck()).isBetween(unread.minusSeconds(60), unread.minusSeconds(1));
    assertThat(times.needsRefill(unread.minusSeconds(60))).isFalse();
    assertThat(times.needsRefill(unread.minusSeconds(1))).isTrue();
    assertThat(times.beginRefill(false)).isEqualTo(new Due(unread, "", ""));
  }

  @Test
  void nothing_needs_a_check_before_the_earliest_time() {
    DueTimes times = new DueTimes();
    assertThat(times.nextCheck()).isEqualTo(Instant.MAX);

    times.add(new Due(Instant.ofEpochSecond(9), "late", ""));
    times.add(new Due(Instant.ofEpochSecond(5), "early", ""));

    assertThat(times.nextCheck()).isEqualTo(Instant.ofEpochSecond(5));
  }
}
