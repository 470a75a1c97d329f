package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Waiting;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A page of {@code Ticket}s from PostgreSQL, one query at a time, against plain SQL. A shared machine changes its speed within seconds, so the two
 * clients take turns of a few hundred queries, and the ratio is the median of those of adjacent turns. The system property {@code tickets}
 * overrides the number of tickets.
 */
public record StoredPages(String database) implements Row {
  private static final int TICKETS = Integer.getInteger("tickets", 1_000_000);
  private static final int PAIRS = 41;
  private static final int QUERIES_PER_TURN = 500;
  private static final AtomicBoolean LOADED = new AtomicBoolean();

  @Override
  public String name() {
    return "stored-page";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    Workload workload = new Workload(Workload.Work.INDEXED_TICKET, true, database);
    load(workload);
    try (Cluster ours = new Cluster(product, 1, workload);
        Cluster plain = new Cluster(Product.JDBC, 1, workload)) {
      ScannedPages.warmUp(plain, TICKETS);
      ScannedPages.warmUp(ours, TICKETS);
      double[] own = new double[PAIRS];
      double[] peer = new double[PAIRS];
      for (int pair = 0; pair < PAIRS; pair++) {
        own[pair] = turn(ours);
        peer[pair] = turn(plain);
      }
      figures.add("stored page, median µs", median(pair -> own[pair]));
      figures.add("page in plain SQL, median µs", median(pair -> peer[pair]));
      figures.add("stored page, in pages of plain SQL", median(pair -> own[pair] / peer[pair]));
    }
  }

  private static double turn(Cluster client) throws IOException {
    return Double.parseDouble(client.first().ask("each-page " + TICKETS + " " + QUERIES_PER_TURN));
  }

  private static double median(IntToDoubleFunction ofPair) {
    return IntStream.range(0, PAIRS).mapToDouble(ofPair).sorted().toArray()[PAIRS / 2];
  }

  /** Later turns use the same tables, unless another row has dropped them. */
  private void load(Workload workload) throws Exception {
    TicketTables tables = new TicketTables(database);
    if (LOADED.getAndSet(true) && tables.havePlain()) {
      return;
    }
    WorkloadCalls.createSchema(workload);
    try (Cluster cluster = new Cluster(
        Product.SUPERVISED, 1, new Workload(Workload.Work.IDLE_TICKET, true, database))) {
      cluster.first().ask("create 0 1");
      Waiting.until("the passivation of the first ticket", tables::haveOriginal);
      cluster.shrink();
    }
    tables.copyOriginal(TICKETS);
    try (Cluster cluster = new Cluster(Product.SUPERVISED, 1, workload)) {
      tables.awaitSummaries();
      cluster.shrink();
    }
    tables.loadPlain(TICKETS);
  }
}
