package io.supervised.engine.base.stub;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.stub.MemberUse.Kind;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeedbackTest {

  static class Service {
    final Map<String, Long> counts = new HashMap<>();
    final Queue<String> queue = new ArrayDeque<>();
    final AtomicLong atomic = new AtomicLong();
    BigDecimal total = BigDecimal.ZERO;
    long number;

    long counts() {
      number++;
      return 7;
    }

    long numbers() {
      return ++number;
    }

    boolean withdraws(long amount) {
      if (number < amount) {
        return false;
      }
      number -= amount;
      return true;
    }

    long refreshes(long now) {
      if (number < now) {
        number = now + 60;
      }
      return number;
    }

    BigDecimal sums(BigDecimal amount) {
      total = total.add(amount);
      return total;
    }

    BigDecimal records(BigDecimal amount) {
      total = total.add(amount);
      return amount;
    }

    long countsAtomically() {
      atomic.incrementAndGet();
      return 7;
    }

    long numbersAtomically() {
      return atomic.incrementAndGet();
    }

    String takes() {
      return queue.poll();
    }

    long countsByKey(String key) {
      counts.put(key, counts.getOrDefault(key, 0L) + 1);
      return 7;
    }

    long caches(String key) {
      Long value = counts.get(key);
      if (value == null) {
        value = 7L;
        counts.put(key, value);
      }
      return value;
    }

    boolean reserves(String key) {
      long left = counts.get(key);
      if (left == 0) {
        return false;
      }
      counts.put(key, left - 1);
      return true;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "counts, number, false",
    "numbers, number, true",
    "refreshes, number, false",
    "withdraws, number, true",
    "records, total, false",
    "sums, total, true",
    "countsAtomically, incrementAndGet, false",
    "numbersAtomically, incrementAndGet, true",
    "takes, poll, true",
    "countsByKey, put, false",
    "caches, put, false",
    "reserves, put, true"
  })
  void a_change_feeds_back_if_it_builds_on_what_the_method_uses(
      String method, String member, boolean feedsBack) throws IOException {
    Map<String, Set<Integer>> changes = Feedback.read(Service.class);
    String signature = changes.keySet().stream()
        .filter(each -> each.startsWith(method + "("))
        .findFirst()
        .orElseThrow();

    assertThat(MemberUseReader.read(Service.class).get(signature))
        .map(MemberUse::step)
        .filteredOn(step -> step.kind() != Kind.READ && step.member().startsWith(member))
        .map(step -> changes.get(signature).contains(step.index()))
        .containsExactly(feedsBack);
  }
}
