package io.supervised.comparison;

import io.supervised.benchmarks.Latency;
import java.io.IOException;
import java.util.List;

/**
 * A page of {@link Ticket}s, one query at a time: from PostgreSQL against plain SQL, or from the memory of three nodes against a predicate of
 * Hazelcast without an index. The system property {@code tickets} overrides their number.
 *
 * @param database empty for no store
 */
record Pages(String name, int usualTickets, String database, Product peer) implements Row {
  private static final int MIN_WARM_UP_TURNS = 5;
  private static final int MAX_WARM_UP_TURNS = Integer.getInteger("warm-up", 60) / Latency.SECONDS;
  private static final int SETTLED_TURNS = 2;
  private static final long NEARLY_IDLE_MILLIS = 1_000;

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, peer);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    int tickets = Integer.getInteger("tickets", usualTickets);
    Workload workload = new Workload(Workload.Work.INDEXED_TICKET, true, database);
    boolean stored = peer == Product.JDBC;
    if (stored) {
      load(product, workload, tickets);
    }
    try (Cluster cluster = new Cluster(product, stored ? 1 : 3, workload)) {
      if (!stored) {
        cluster.first().ask("create 0 " + tickets);
      }
      warmUp(cluster, tickets);
      String[] seen = cluster.first().ask("pages " + tickets).split(" ", -1);
      figures.add(name + ", median µs", Double.parseDouble(seen[0]));
      figures.add(name + ", p99 µs", Double.parseDouble(seen[1]));
    }
  }

  /** Lasts until the JIT compilers are nearly idle, because they have priority and can take most of the CPU time of a small machine. */
  private static void warmUp(Cluster cluster, int tickets) throws IOException {
    int settled = 0;
    for (int turn = 0;
        turn < MIN_WARM_UP_TURNS || (turn < MAX_WARM_UP_TURNS && settled < SETTLED_TURNS);
        turn++) {
      long before = cluster.sum("compilation");
      String seen = cluster.first().ask("pages " + tickets);
      long compiling = cluster.sum("compilation") - before;
      settled = compiling > NEARLY_IDLE_MILLIS ? 0 : settled + 1;
      System.err.printf("Warm-up, median and p99 µs: %s; %d ms of compilation%n", seen, compiling);
    }
  }

  private void load(Product product, Workload workload, int tickets) throws Exception {
    WorkloadCalls.createSchema(workload);
    TicketTables tables = new TicketTables(database);
    if (product == Product.JDBC) {
      tables.loadPlain(tickets);
      return;
    }
    try (Cluster cluster =
        new Cluster(product, 1, new Workload(Workload.Work.IDLE_TICKET, true, database))) {
      cluster.first().ask("create 0 1");
      Waiting.until("the passivation of the first ticket", tables::haveOriginal);
      cluster.shrink();
    }
    tables.copyOriginal(tickets);
  }
}
