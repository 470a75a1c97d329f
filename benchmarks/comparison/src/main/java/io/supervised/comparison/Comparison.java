package io.supervised.comparison;

import static io.supervised.comparison.row.Deployment.inMemory;
import static io.supervised.comparison.row.Deployment.inProduction;

import io.supervised.comparison.row.Calls;
import io.supervised.comparison.row.Changes;
import io.supervised.comparison.row.ColdStarts;
import io.supervised.comparison.row.Crashes;
import io.supervised.comparison.row.Deployment;
import io.supervised.comparison.row.Events;
import io.supervised.comparison.row.Holds;
import io.supervised.comparison.row.Idleness;
import io.supervised.comparison.row.IndexedCalls;
import io.supervised.comparison.row.LifeCounts;
import io.supervised.comparison.row.Lives;
import io.supervised.comparison.row.ManyLives;
import io.supervised.comparison.row.NewNodes;
import io.supervised.comparison.row.Overload;
import io.supervised.comparison.row.QueuedJobs;
import io.supervised.comparison.row.RestingNode;
import io.supervised.comparison.row.Row;
import io.supervised.comparison.row.ScannedPages;
import io.supervised.comparison.row.SleepingRuns;
import io.supervised.comparison.row.Starts;
import io.supervised.comparison.row.StoredPages;
import io.supervised.comparison.row.Transfers;
import io.supervised.comparison.row.WakeUps;
import io.supervised.comparison.row.WorkflowRuns;
import io.supervised.comparison.row.WorkloadCalls;
import io.supervised.comparison.row.YcsbOperations;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures the rows in alternating runs, so that other load on the machine affects all products. */
public final class Comparison {

  private static final String DATABASE = System.getProperty("database", "");
  private static final List<Row> ROWS = List.of(
      YcsbOperations.ofAToC("ycsb", inMemory(Workload.Work.YCSB, Product.HAZELCAST), 1_500_000),
      YcsbOperations.ofA("ycsb-a-pipelined", inMemory(Workload.Work.PIPELINED_YCSB), 1_500_000),
      YcsbOperations.ofA(
          "production-ycsb-a",
          inProduction(Workload.Work.YCSB, 3, DATABASE, Product.PEKKO, Product.JDBC),
          1_000_000),
      YcsbOperations.ofA(
          "production-ycsb-a-pipelined",
          inProduction(Workload.Work.PIPELINED_YCSB, 3, DATABASE),
          1_000_000),
      YcsbOperations.ofA(
          "one-node-ycsb-a",
          inProduction(Workload.Work.YCSB, 1, DATABASE, Product.PEKKO, Product.JDBC),
          600_000),
      YcsbOperations.ofA(
          "default-ycsb-a",
          new Deployment(
              1, new Workload(Workload.Work.YCSB, true, "", Workload.Setup.DEFAULT), List.of()),
          600_000),
      new Holds("holds", inProduction(Workload.Work.HOLD, 1, DATABASE, Product.JDBC)),
      new NewNodes("new-node-ycsb-a", inMemory(Workload.Work.YCSB, Product.HAZELCAST)),
      new Calls(),
      new WorkloadCalls(
          "durable-counter", new Workload(Workload.Work.COUNTER, true, ""), Product.HAZELCAST),
      new WorkloadCalls(
          "durable-order", new Workload(Workload.Work.ORDER, true, ""), Product.HAZELCAST),
      new WorkloadCalls(
          "partitioned-order",
          new Workload(Workload.Work.ORDER, true, "", Workload.Setup.PARTITIONED),
          Product.HAZELCAST),
      new WorkloadCalls(
          "production-order",
          new Workload(Workload.Work.ORDER, true, DATABASE, Workload.Setup.PARTITIONED_TLS),
          Product.JDBC),
      new WorkloadCalls(
          "stored-counter", new Workload(Workload.Work.COUNTER, true, DATABASE), Product.JDBC),
      new WorkloadCalls(
          "stored-order", new Workload(Workload.Work.ORDER, true, DATABASE), Product.JDBC),
      new WorkloadCalls(
          "blocking", new Workload(Workload.Work.BLOCKING, false, ""), Product.THREAD_POOL),
      new Lives("lives", inMemory(Workload.Work.LIFE, Product.HAZELCAST), 150_000),
      new Lives(
          "production-lives",
          inProduction(Workload.Work.LIFE, 3, DATABASE, Product.PEKKO, Product.JDBC),
          120_000),
      new Lives(
          "one-node-lives",
          inProduction(Workload.Work.LIFE, 1, DATABASE, Product.PEKKO, Product.JDBC),
          80_000),
      new LifeCounts(),
      new ManyLives(
          new Workload(Workload.Work.PURGED_LIFE, true, DATABASE, Workload.Setup.PARTITIONED_TLS)),
      new Transfers(
          "transfers", inMemory(Workload.Work.TRANSFER, Product.HAZELCAST), 200_000, 10_000),
      new Transfers(
          "production-transfers",
          inProduction(Workload.Work.TRANSFER, 3, DATABASE, Product.JDBC),
          150_000,
          4_000),
      new WorkflowRuns(
          "workflows", inProduction(Workload.Work.WORKFLOW, 1, DATABASE, Product.DBOS), 50_000),
      new WorkflowRuns(
          "cluster-workflows", inProduction(Workload.Work.WORKFLOW, 3, DATABASE), 50_000),
      new SleepingRuns(DATABASE),
      new QueuedJobs("jobs", Workload.Work.JOB, DATABASE),
      new QueuedJobs("keyed-jobs", Workload.Work.KEYED_JOB, DATABASE),
      new QueuedJobs("transactional-jobs", Workload.Work.TRANSACTIONAL_JOB, DATABASE),
      new Overload("overload", "cluster", DATABASE),
      new Overload("overloaded-entity", "entity", DATABASE),
      new StoredPages(DATABASE),
      new ScannedPages(),
      new IndexedCalls(DATABASE),
      new Events(),
      new WakeUps(),
      new Starts(),
      new Idleness(),
      new RestingNode(),
      new Crashes(
          "crashes", new Deployment(3, Workload.PLAIN, List.of(Product.PEKKO, Product.HAZELCAST))),
      new Crashes("durable-crashes", inMemory(Workload.Work.COUNTER, Product.HAZELCAST)),
      new Crashes(
          "partitioned-crashes",
          new Deployment(
              3,
              new Workload(Workload.Work.COUNTER, true, "", Workload.Setup.PARTITIONED),
              List.of(Product.HAZELCAST))),
      new Crashes(
          "production-crashes",
          inProduction(Workload.Work.ORDER, 3, DATABASE, Product.PEKKO, Product.TUNED_PEKKO)),
      new Changes(),
      new ColdStarts("cold", 1),
      new ColdStarts("cold-cluster", 3));

  private Comparison() {}

  /**
   * Prints the table.
   *
   * @param args names of rows with commas between them, names of products, each or {@code all}, and the number of runs
   */
  public static void main(String[] args) {
    Predicate<String> rows = chosen(args[0], ROWS.stream().map(Row::name));
    Predicate<String> products = chosen(args[1], Stream.of(Product.values()).map(Product::name));
    Results results = new Results();
    for (int run = 0; run < Integer.parseInt(args[2]); run++) {
      for (Row row : ROWS) {
        for (Product product : row.products()) {
          if (rows.test(row.name()) && products.test(product.name())) {
            measure(row, product, results);
          }
        }
      }
    }
    System.out.println(results.table());
  }

  private static Predicate<String> chosen(String names, Stream<String> choices) {
    List<String> wanted = Arrays.asList(names.toLowerCase(Locale.ROOT).split(",", -1));
    List<String> known = choices.map(name -> name.toLowerCase(Locale.ROOT)).toList();
    if (!wanted.contains("all") && !known.containsAll(wanted)) {
      throw new IllegalArgumentException(
          "'" + names + "' has an unknown name; choose from " + known);
    }
    return name -> wanted.contains("all") || wanted.contains(name.toLowerCase(Locale.ROOT));
  }

  /** A failure in one run is reported, and does not end the others. */
  private static void measure(Row row, Product product, Results results) {
    try {
      row.measure(product, results.of(product));
    } catch (Exception failed) {
      System.err.printf("%s of %s failed: %s%n", row.name(), product, failed);
    }
  }
}
