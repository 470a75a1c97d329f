package io.supervised.engine.admin;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Supervisor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts children by node and by bean. Results are cached so that counting takes at most a tenth of the elapsed
 * time. Thread-safe.
 */
final class ChildCounts {

  private static final int REST = 10;

  private final Supervisor supervisor;
  private final LongSupplier clock;
  private @Nullable Count last;
  private long next;

  /**
   * A census of the children of one supervisor.
   *
   * @param clock monotonic, in nanoseconds
   */
  ChildCounts(Supervisor supervisor, LongSupplier clock) {
    this.supervisor = supervisor;
    this.clock = clock;
  }

  /**
   * How many children there are.
   *
   * @param nodes by the name of the node that has them
   * @param beans by the name of the bean
   */
  record Count(Map<String, Tally> nodes, Map<String, Tally> beans, Tally all, long passivated) {}

  /** Some children. */
  static final class Tally {

    private final Map<ChildState, Long> states = new TreeMap<>();
    private long restarts;

    private void add(ChildInfo child) {
      states.merge(child.state(), 1L, Long::sum);
      restarts += child.restarts();
    }

    long children() {
      return states.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the counts as fields of a response. */
    Map<String, Object> fields() {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("children", children());
      fields.put("active", states.getOrDefault(ChildState.ACTIVE, 0L));
      fields.put("givenUp", states.getOrDefault(ChildState.GIVEN_UP, 0L));
      fields.put("restarts", restarts);
      return fields;
    }
  }

  synchronized Count take() {
    long begun = clock.getAsLong();
    Count present = last;
    if (present != null && begun - next < 0) {
      return present;
    }
    Count count = new Count(
        new TreeMap<>(), new TreeMap<>(), new Tally(), supervisor.countPassivatedChildren());
    supervisor.streamChildren().forEach(child -> {
      for (Tally tally : List.of(
          count.nodes().computeIfAbsent(child.node().name(), none -> new Tally()),
          count.beans().computeIfAbsent(child.bean(), none -> new Tally()),
          count.all())) {
        tally.add(child);
      }
    });
    last = count;
    long ended = clock.getAsLong();
    next = ended + REST * (ended - begun);
    return count;
  }

  /** The beans with what there is of each. */
  List<Map<String, Object>> beans() {
    List<Map<String, Object>> beans = new ArrayList<>();
    take().beans().forEach((name, tally) -> {
      Map<String, Object> bean = new LinkedHashMap<>();
      bean.put("bean", name);
      bean.putAll(tally.fields());
      beans.add(bean);
    });
    return beans;
  }
}
