package io.supervised.engine.feature.query;

import static java.util.Objects.requireNonNull;

import io.supervised.EntityQuery;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.jdbc.index.IndexKeys;
import io.supervised.engine.jdbc.index.QueryLog;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Combines the values of one field, from matches in any order. Its memory is bounded, and only its result throws. Not
 * thread-safe.
 */
interface Aggregate {

  /** Forgets all matches, because the query begins again. */
  void clear();

  void add(Match match);

  /** As {@link EntityQuery#sum}. */
  final class Sum implements Aggregate {
    /** An exact sum has a digit for each power of ten between its largest and its smallest term. */
    private static final int MAX_SCALE = 10_000;

    private final String field;

    /** Terms of different scales are costly to add, so that happens only once for each scale. */
    private final Map<Integer, BigDecimal> byScale = new TreeMap<>();

    private @Nullable ArithmeticException failure;

    Sum(String field) {
      this.field = field;
    }

    @Override
    public void clear() {
      byScale.clear();
      failure = null;
    }

    @Override
    public void add(Match match) {
      Object value = match.values().get(field);
      try {
        BigDecimal term = value == null ? BigDecimal.ZERO : new BigDecimal(value.toString());
        if (term.scale() > MAX_SCALE || term.scale() < -MAX_SCALE) {
          failure =
              QueryLog.LOG.scaleTooLarge(field, match.position().id(), term.scale(), MAX_SCALE);
        } else {
          byScale.merge(term.scale(), term, BigDecimal::add);
        }
      } catch (NumberFormatException notFinite) {
        failure = QueryLog.LOG.notFinite(
            field, requireNonNull(value), match.position().id());
      }
    }

    BigDecimal result() {
      if (failure != null) {
        throw failure;
      }
      return byScale.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }
  }

  /** As {@link EntityQuery#countBy}. */
  final class Groups implements Aggregate {
    private final QueryField field;
    private final Map<String, Group> byKey = new HashMap<>();

    /** Has the value of the first id, so that the order of the matches does not matter. */
    private record Group(String id, @Nullable Object value, long count) {
      Group plus(Group other) {
        Group first = id.compareTo(other.id) <= 0 ? this : other;
        return new Group(first.id, first.value, count + other.count);
      }
    }

    Groups(QueryField field) {
      this.field = field;
    }

    @Override
    public void clear() {
      byKey.clear();
    }

    @Override
    public void add(Match match) {
      Object value = match.values().get(field.field().name());
      if (value == null && field.field().collection()) {
        return;
      }
      Set<String> keys = new HashSet<>();
      for (Object each : value instanceof List<?> all ? all : Collections.singleton(value)) {
        String key = IndexKeys.of(each);
        if (byKey.size() <= EntityQuery.MAX_GROUPS && keys.add(key)) {
          byKey.merge(key, new Group(match.position().id(), each, 1), Group::plus);
        }
      }
    }

    Map<Object, Long> result() {
      if (byKey.size() > EntityQuery.MAX_GROUPS) {
        throw QueryLog.LOG.tooManyGroups(field.field().name(), EntityQuery.MAX_GROUPS);
      }
      List<String> declared = field.declaredKeys();
      Map<Object, Long> counts = new LinkedHashMap<>();
      byKey.entrySet().stream()
          .sorted(Map.Entry.comparingByKey(
              Comparator.<String>comparingInt(declared::indexOf).thenComparing(key -> key)))
          .map(Map.Entry::getValue)
          .forEach(group -> counts.merge(valueOf(group), group.count(), Long::sum));
      return Collections.unmodifiableMap(counts);
    }

    private @Nullable Object valueOf(Group group) {
      try {
        return field.fromStored(group.value(), field.form().declared());
      } catch (RuntimeException refused) {
        throw QueryLog.LOG.unreadable(
            group.id(),
            "this release cannot create its value of '" + field.field().name() + "'");
      }
    }
  }
}
