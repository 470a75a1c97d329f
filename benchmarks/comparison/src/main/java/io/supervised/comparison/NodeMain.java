package io.supervised.comparison;

import static java.util.Objects.requireNonNull;

import com.sun.management.OperatingSystemMXBean;
import io.supervised.benchmarks.Latency;
import io.supervised.comparison.ycsb.YcsbClient;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A node in a process of its own. It does what its standard input says, and answers each line with one; it ends with the input. */
final class NodeMain {

  private static final int COLLECTIONS = 4;
  private static final int PACED_SECONDS = 5;
  private static final long BETWEEN_COLLECTIONS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Contender contender;
  private final Executor requestThreads = Executors.newFixedThreadPool(Workload.IN_FLIGHT);
  private final AtomicInteger lives = new AtomicInteger();
  private final Teller teller;
  private final Submitter submitter;
  private @Nullable Watch watch;
  private @Nullable Ticks ticks;
  private @Nullable YcsbClient ycsb;

  private NodeMain(Contender contender) {
    this.contender = contender;
    this.teller = new Teller(contender, requestThreads);
    this.submitter = new Submitter(contender);
  }

  /** Joins as the node of this product and number in a cluster of that size. */
  public static void main(String[] args) {
    PrintStream answers = System.out;
    System.setOut(System.err); // some products print
    int status = 0;
    try {
      run(args, answers);
    } catch (Exception failed) {
      failed.printStackTrace();
      status = 1;
    }
    Runtime.getRuntime().halt(status); // products have threads that would keep running
  }

  private static void run(String[] args, PrintStream answers) throws Exception {
    Contender contender = Product.valueOf(args[0]).contender();
    contender.join(Integer.parseInt(args[1]), Integer.parseInt(args[2]));
    answers.println("joined");
    NodeMain node = new NodeMain(contender);
    try (BufferedReader orders =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      String order;
      while ((order = orders.readLine()) != null) {
        answers.println(node.obey(order.split(" ", -1)));
      }
    }
  }

  private Object obey(String[] order) throws Exception {
    switch (order[0]) {
      case "create" -> contender.create(Integer.parseInt(order[1]), Integer.parseInt(order[2]));
      case "subscribe" -> ticks = new Ticks(Integer.parseInt(order[1]), contender);
      case "load-ycsb" -> loadYcsb();
      case "balance" -> contender.awaitBalance();
      case "audit" -> teller.audit();
      case "submit-timed" -> contender.submit(JobLog.now());
      case "submit-endless" -> contender.submit(JobLog.ENDLESS);
      case "leave" -> contender.leave();
      case "watch" -> watch = new Watch(contender, counters(order[1]));
      default -> {
        return answer(order);
      }
    }
    return "done";
  }

  private Object answer(String[] question) throws Exception {
    return switch (question[0]) {
      case "count" -> contender.here().cardinality();
      case "here" -> Base64.getEncoder().encodeToString(contender.here().toByteArray());
      case "processor" ->
        ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
      case "compilation" -> ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
      case "classes" -> ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
      case "threads" -> ManagementFactory.getThreadMXBean().getThreadCount();
      case "wake-ups" -> ProcessCounts.wakeUps();
      case "waits" -> ProcessCounts.waits();
      case "writes" -> ProcessCounts.writes();
      case "allocated" -> ProcessCounts.allocatedBytes();
      case "each-life" ->
        medianOfEach(IntStream.range(0, Integer.parseInt(question[1])), _ -> live());
      case "attempts" -> contender.attempts();
      case "capacity" -> loadOn(question[1]).capacity(Integer.parseInt(question[2]));
      case "offer" ->
        loadOn(question[1])
            .offer(
                Double.parseDouble(question[2]),
                Integer.parseInt(question[3]),
                Integer.parseInt(question[4]));
      case "outages" -> SupervisedAccounts.Outages.COUNT;
      case "repeat" -> closedLoad(question).repeat(Long.parseLong(question[1]));
      case "measure" ->
        closedLoad(question).measure(Integer.parseInt(question[1])).text();
      case "latency-at" ->
        closedLoad(question).latencyAt(Integer.parseInt(question[1]), PACED_SECONDS);
      case "submit-up-to" -> submitter.submitUpTo(Long.parseLong(question[1]));
      case "polling-interval" -> contender.pollingInterval();
      case "empty-jobs" -> JobLog.emptyJobs();
      case "job-delays" -> JobLog.delays();
      case "endless-start" -> JobLog.endlessStart();
      case "heap" -> heap();
      case "latency" -> latency(Integer.parseInt(question[1]), counters(question[2]));
      case "pages" -> pages(Integer.parseInt(question[1]));
      case "rate" -> rateOfOneCallEach(counters(question[1]));
      case "each" -> medianOfEach(counters(question[1]).stream(), this::addNow);
      case "each-page" ->
        medianOfEach(
            IntStream.generate(() -> Integer.parseInt(question[1]))
                .limit(Integer.parseInt(question[2])),
            this::page);
      case "recovery" -> Recovery.millis(contender, counters(question[1]));
      case "throughput-of-ticks" -> requireNonNull(ticks).throughput();
      case "latency-of-ticks" -> requireNonNull(ticks).latency();
      case "watched" -> watch == null ? "nothing" : watch.seen();
      default -> throw new IllegalArgumentException(question[0]);
    };
  }

  private void loadYcsb() throws Exception {
    ycsb = new YcsbClient(contender.records());
    new ClosedLoad(ycsb.insertion(), requestThreads).repeat(YcsbClient.RECORDS);
  }

  /** The third word of the question names the operation, and a fourth is its parameter. */
  private ClosedLoad closedLoad(String[] question) throws Exception {
    Runnable operation = switch (question[2]) {
      case "ycsb" -> requireNonNull(ycsb).transaction(Double.parseDouble(question[3]));
      case "life" -> this::live;
      case "hold" -> () -> contender.hold(Integer.parseInt(question[3]));
      case "transfer" -> () -> teller.transferAmong(Integer.parseInt(question[3]));
      case "workflow" -> () -> addNow(Integer.parseInt(question[3]));
      default -> throw new IllegalArgumentException(question[2]);
    };
    return new ClosedLoad(operation, requestThreads);
  }

  private OpenLoad loadOn(String target) {
    SupervisedAccounts accounts = (SupervisedAccounts) contender;
    return target.equals("entity")
        ? new OpenLoad(accounts::callSlowAccount, 16)
        : new OpenLoad(accounts::callAnyAccount, 256);
  }

  private static BitSet counters(String text) {
    return BitSet.valueOf(Base64.getDecoder().decode(text));
  }

  private static long heap() {
    for (int i = 0; i < COLLECTIONS; i++) {
      System.gc();
      LockSupport.parkNanos(BETWEEN_COLLECTIONS);
    }
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private String latency(int inFlight, BitSet counters) throws InterruptedException {
    int[] numbers = counters.stream().toArray();
    Latency seen = Latency.measure(inFlight, number -> {
      int counter = numbers[(int) (number % numbers.length)];
      return inFlight == 1
          ? CompletableFuture.completedStage(addNow(counter))
          : contender.add(counter, 1);
    });
    return seen.p50() + " " + seen.p99() + " " + seen.perSecond();
  }

  private void live() {
    try {
      long paid = contender.live(lives.getAndIncrement());
      if (paid != 2) {
        throw new IllegalStateException("an order has ended with " + paid + " instead of 2");
      }
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
  }

  private String pages(int tickets) throws InterruptedException {
    Latency seen = Latency.measure(1, number -> {
      page(tickets);
      return CompletableFuture.completedStage(number);
    });
    return seen.p50() + " " + seen.p99();
  }

  private void page(int tickets) {
    try {
      if (contender.page(Ticket.bound(tickets)) != Ticket.PAGE) {
        throw new IllegalStateException("the page is not full");
      }
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
  }

  /** In calls per second, with the usual number in flight. */
  private double rateOfOneCallEach(BitSet counters) throws InterruptedException {
    Semaphore room = new Semaphore(Workload.IN_FLIGHT);
    List<CompletableFuture<Long>> calls = new ArrayList<>();
    long begun = System.nanoTime();
    for (int counter : counters.stream().toArray()) {
      room.acquire();
      calls.add(contender
          .add(counter, 1)
          .whenComplete((value, failure) -> room.release())
          .toCompletableFuture());
    }
    calls.forEach(CompletableFuture::join);
    return calls.size() * 1e9 / (double) (System.nanoTime() - begun);
  }

  /** In microseconds. */
  private static double medianOfEach(IntStream arguments, IntConsumer operation) {
    long[] nanos = arguments
        .mapToLong(argument -> {
          long begun = System.nanoTime();
          operation.accept(argument);
          return System.nanoTime() - begun;
        })
        .sorted()
        .toArray();
    return nanos[nanos.length / 2] / 1e3;
  }

  private long addNow(int counter) {
    try {
      return contender.addNow(counter, 1);
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
  }
}
