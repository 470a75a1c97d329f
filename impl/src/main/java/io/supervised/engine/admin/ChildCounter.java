package io.supervised.engine.admin;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.StateUnavailableException;
import io.supervised.Supervisor;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.segment.directory.PassivatedChildren;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts children by node and by bean. Results are cached so that counting takes at most a tenth of the elapsed
 * time. Thread-safe.
 */
final class ChildCounter {

  private static final int CACHE_FACTOR = 10;

  /** How long a child may be starting before it counts as unavailable. */
  private static final Duration START_ALLOWANCE = Duration.ofSeconds(10);

  private final Supervisor supervisor;
  private final LongSupplier clock;
  private final Cached<Count> count = new Cached<>(this::count);

  // separate, because only these counts may need the database or read evicted children
  private final Cached<Long> passivated;
  private final Cached<Map<String, Long>> passivatedByBean;

  /**
   * Creates a counter for the children of one supervisor.
   *
   * @param clock monotonic, in nanoseconds
   */
  ChildCounter(Supervisor supervisor, PassivatedChildren children, LongSupplier clock) {
    this.supervisor = supervisor;
    this.clock = clock;
    this.passivated = new Cached<>(() -> supervisor.countPassivatedChildren());
    this.passivatedByBean = new Cached<>(() -> children.countByBean());
  }

  /**
   * The numbers of children.
   *
   * @param nodes by the name of the hosting node
   * @param beans by the name of the bean
   */
  record Count(Map<String, Tally> nodes, Map<String, Tally> beans, Tally all) {

    Figures ofNode(String name) {
      return nodes.getOrDefault(name, new Tally()).figures();
    }

    Figures ofBean(String name) {
      return beans.getOrDefault(name, new Tally()).figures();
    }
  }

  /** The counts for a set of children. */
  static final class Tally {

    private final Map<ChildState, Long> states = new TreeMap<>();
    private long restarts;
    private long unavailable;

    private void add(ChildInfo child, Instant now) {
      states.merge(child.state(), 1L, Long::sum);
      restarts += child.restarts();
      unavailable += isUnavailable(child, now) ? 1 : 0;
    }

    long unavailable() {
      return unavailable;
    }

    Figures figures() {
      return new Figures(
          states.values().stream().mapToLong(Long::longValue).sum(),
          states.getOrDefault(ChildState.ACTIVE, 0L),
          states.getOrDefault(ChildState.GIVEN_UP, 0L),
          restarts);
    }
  }

  /** On a healthy cluster, some children are always being activated. */
  static boolean isUnavailable(ChildInfo child, Instant now) {
    return switch (child.state()) {
      case ACTIVE -> false;
      case STARTING, MOVING ->
        child.reason().isPresent() || child.since().isBefore(now.minus(START_ALLOWANCE));
      case RESTARTING, GIVEN_UP -> true;
    };
  }

  record Figures(long children, long active, long givenUp, long restarts) {}

  record Bean(
      String bean,
      @Inline Figures figures,
      @Inline TrafficReport.Calls calls,
      Optional<Long> passivated,
      Optional<Boolean> passivatedUnavailable) {}

  /**
   * The outcome of counting. An operator needs the status while the store is unavailable, and its problems then name the cause.
   *
   * @param last the last result; empty if counting has never succeeded
   * @param failure present if the last attempt has failed
   */
  record Reading<T>(Optional<T> last, Optional<StateUnavailableException> failure) {}

  private final class Cached<T> {

    private final Supplier<T> source;
    private @Nullable Reading<T> reading;
    private long next;

    Cached(Supplier<T> source) {
      this.source = source;
    }

    synchronized Reading<T> get() {
      long begun = clock.getAsLong();
      if (reading == null || begun - next >= 0) {
        try {
          reading = new Reading<>(Optional.of(source.get()), Optional.empty());
        } catch (StateUnavailableException unavailable) {
          reading = new Reading<>(
              reading == null ? Optional.empty() : reading.last(), Optional.of(unavailable));
        }
        long ended = clock.getAsLong();
        next = ended + CACHE_FACTOR * (ended - begun);
      }
      return reading;
    }
  }

  /** The registry lists a child as active until its node records a change, which a node without quorum can neither write nor receive. */
  ChildInfo current(ChildInfo child) {
    return child.state() != ChildState.ACTIVE || supervisor.hasQuorum()
        ? child
        : child.in(ChildState.MOVING).because("the node that answers has no quorum");
  }

  Count snapshot() {
    Reading<Count> reading = count.get();
    reading.failure().ifPresent(unavailable -> {
      throw unavailable;
    });
    return reading.last().orElseThrow();
  }

  Reading<Long> passivated() {
    return passivated.get();
  }

  private Count count() {
    Count result = new Count(new TreeMap<>(), new TreeMap<>(), new Tally());
    Instant now = Instant.now();
    supervisor.streamChildren().map(this::current).forEach(child -> {
      for (Tally tally : List.of(
          result.nodes().computeIfAbsent(child.node().name(), none -> new Tally()),
          result.beans().computeIfAbsent(child.bean(), none -> new Tally()),
          result.all())) {
        tally.add(child, now);
      }
    });
    return result;
  }

  /** Returns a row for each bean that has children, passivated ones included, with the calls for its name. */
  List<Bean> beans(Function<String, TrafficReport.Calls> calls) {
    Count all = snapshot();
    Reading<Long> total = passivated();
    Reading<Map<String, Long>> byBean = total.last().orElse(0L) > 0
        ? passivatedByBean.get()
        : new Reading<>(total.last().map(none -> Map.of()), total.failure());
    Optional<Map<String, Long>> idle = byBean.last();
    Map<String, Tally> tallies = new TreeMap<>(all.beans());
    idle.orElse(Map.of()).keySet().forEach(name -> tallies.putIfAbsent(name, new Tally()));
    List<Bean> beans = new ArrayList<>();
    tallies.forEach((name, tally) -> beans.add(new Bean(
        name,
        tally.figures(),
        calls.apply(name),
        idle.map(counts -> counts.getOrDefault(name, 0L)),
        byBean.failure().map(cause -> true))));
    return beans;
  }
}
