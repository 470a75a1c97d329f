package io.supervised.engine.jdbc.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.jdbc.table.Sql;
import io.supervised.engine.jdbc.table.StateTerms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConditionSamplerTest {

  private final AtomicLong clock = new AtomicLong();
  private final ConditionSampler sampler = new ConditionSampler(clock::get);
  private final Map<String, Long> terms =
      new HashMap<>(Map.of("open", (long) IndexSql.SELECTIVE, "ada", 7L, "today", 300L));
  private final List<String> counted = new ArrayList<>();

  @Test
  void only_a_frequent_value_is_not_counted_again() {
    assertThat(choose("open")).isEqualTo(-1);
    assertThat(choose("open", "today", "ada")).isEqualTo(2);
    assertThat(choose("ada", "open")).isZero();

    assertThat(counted).containsExactly("open", "today", "ada", "ada");
  }

  @Test
  void a_value_that_has_become_rare_is_noticed() {
    assertThat(choose("open")).isEqualTo(-1);

    terms.put("open", 1L);
    clock.addAndGet(ConditionSampler.RETENTION.toNanos());

    assertThat(choose("open")).isZero();
  }

  private int choose(String... values) {
    return sampler.mostSelective(
        Stream.of(values)
            .map(value -> Sql.of("term = ?", StateTerms.bytes(value)))
            .toList(),
        samples -> samples.stream().map(this::count).toList());
  }

  private long count(Sql sample) {
    String value = StateTerms.key((byte[]) sample.values().get(0));
    counted.add(value);
    return terms.get(value);
  }
}
