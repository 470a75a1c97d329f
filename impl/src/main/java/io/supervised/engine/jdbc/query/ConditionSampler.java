package io.supervised.engine.jdbc.query;

import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.jdbc.table.Sql;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Chooses the condition from which a query starts, by counting terms. Frequent values, such as a status, recur in many queries and are the most
 * expensive to count, so they are remembered briefly. An outdated or mistaken choice affects only the speed of a query. Thread-safe.
 */
final class ConditionSampler {

  static final Duration RETENTION = Duration.ofSeconds(1);

  private static final int CAPACITY = 256;

  /** When a sample was found to be full, by its fingerprint. */
  private final Map<String, Long> frequent = BoundedMap.cache(CAPACITY);

  private final LongSupplier clock;

  /** The clock is monotonic, in nanoseconds. */
  ConditionSampler(LongSupplier clock) {
    this.clock = clock;
  }

  /** The position of the smallest of the {@linkplain IndexSql#samples samples}; -1 if all are full. The counter counts the rows of some queries. */
  int mostSelective(List<Sql> samples, Function<List<Sql>, List<Long>> counter) {
    long now = clock.getAsLong();
    List<Sql> unknown =
        samples.stream().filter(sample -> !isFrequent(sample, now)).toList();
    List<Long> counts = unknown.isEmpty() ? List.of() : counter.apply(unknown);
    int best = -1;
    long fewest = IndexSql.SELECTIVE;
    for (int at = 0; at < unknown.size(); at++) {
      if (counts.get(at) >= IndexSql.SELECTIVE) {
        frequent.put(fingerprint(unknown.get(at)), now);
      } else if (counts.get(at) < fewest) {
        fewest = counts.get(at);
        best = samples.indexOf(unknown.get(at));
      }
    }
    return best;
  }

  private boolean isFrequent(Sql sample, long now) {
    Long counted = frequent.get(fingerprint(sample));
    return counted != null && now - counted < RETENTION.toNanos();
  }

  private static String fingerprint(Sql sample) {
    return sample.text() + Arrays.deepHashCode(sample.values().toArray());
  }
}
