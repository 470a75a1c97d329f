package io.supervised.comparison.row;

import static java.util.Objects.requireNonNull;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Durable calls to tickets with and without indexed fields, in PostgreSQL. A shared machine changes its speed within seconds, so each {@link Kind}
 * has short turns on one cluster, and a ratio is the median of those of adjacent turns.
 */
public record IndexedCalls(String database) implements Row {
  private static final int TICKETS_OF_EACH_KIND = 1_500;
  private static final int ROUNDS = 61;

  /** What a call to a ticket changes, which follows from its number. */
  public enum Kind {
    UNCHANGED_INDEX,
    NO_INDEX,
    CHANGED_INDEX;

    public static Kind of(int ticket) {
      return values()[ticket % values().length];
    }
  }

  @Override
  public String name() {
    return "indexed-calls";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    Workload workload = new Workload(Workload.Work.MIXED_TICKET, true, database);
    WorkloadCalls.createSchema(workload);
    try (Cluster cluster = new Cluster(product, 3, workload)) {
      int count = Kind.values().length * TICKETS_OF_EACH_KIND;
      cluster.first().ask("create 0 " + count);
      BitSet all = new BitSet();
      all.set(0, count);
      var _ = Turn.warm(cluster, Workload.IN_FLIGHT, all);
      List<Map<Kind, Double>> rounds = new ArrayList<>();
      List<Kind> order = new ArrayList<>(List.of(Kind.values()));
      while (rounds.size() < ROUNDS) {
        Collections.shuffle(order); // a turn pays for what the previous one has left behind
        Map<Kind, Double> round = new EnumMap<>(Kind.class);
        for (Kind kind : order) {
          BitSet tickets = new BitSet();
          IntStream.range(0, count).filter(ticket -> Kind.of(ticket) == kind).forEach(tickets::set);
          round.put(kind, Double.parseDouble(cluster.first().ask("rate " + Cluster.text(tickets))));
        }
        rounds.add(round);
      }
      for (Kind kind : Kind.values()) {
        figures.add(kind + ", calls/s", median(rounds, round -> requireNonNull(round.get(kind))));
        figures.add(
            kind + ", in percent of " + Kind.NO_INDEX,
            median(
                rounds,
                round -> 100
                    * requireNonNull(round.get(kind))
                    / requireNonNull(round.get(Kind.NO_INDEX))));
      }
    }
  }

  private static <R> double median(List<R> rounds, ToDoubleFunction<R> figure) {
    return rounds.stream().mapToDouble(figure).sorted().toArray()[rounds.size() / 2];
  }
}
