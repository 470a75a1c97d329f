package io.supervised.benchmarks;

import io.supervised.Child;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.tls.SharedSecret;
import io.supervised.launcher.LaunchedProcess;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** What encryption costs: calls between two JVMs, and joins, each in turn with a secret and without. */
public final class EncryptionMeasurement {

  private static final int TURNS = 5;

  private EncryptionMeasurement() {}

  /** Runs the measurement; with an argument, only the other end of it. */
  public static void main(String[] args) throws Exception {
    if (args.length > 0) {
      EchoNode plain = new EchoNode("answering", args[0]);
      EchoNode secret = encrypted("answering", args[0]);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        plain.close();
        secret.close();
      }));
      Thread.currentThread().join();
    }
    String cluster = "benchmark-" + ProcessHandle.current().pid();
    LaunchedProcess server = RemoteCallBenchmark.otherEnd(EncryptionMeasurement.class, cluster);
    try (EchoNode plain = new EchoNode("asking", cluster);
        EchoNode secret = encrypted("asking", cluster)) {
      for (int inFlight : List.of(1, 64)) {
        compareCalls(inFlight, plain.echo(false), secret.echo(false));
      }
      compareJoins(cluster);
    } finally {
      server.terminate();
      server.awaitExit();
    }
  }

  /** In a cluster of its own. */
  private static EchoNode encrypted(String name, String cluster) {
    String own = cluster + "-encrypted";
    UnaryOperator<ClusterOptions> options =
        plain -> plain.with(SharedSecret.of("known-to-this-measurement", own, Clock.systemUTC()));
    return new EchoNode(name, own, options);
  }

  private static void compareCalls(int inFlight, Child<Echo> plain, Child<Echo> secret)
      throws InterruptedException {
    List<Double> times = new ArrayList<>();
    List<Double> rates = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      Latency without = Latency.measure(inFlight, n -> RemoteCallBenchmark.ask(plain, n, inFlight));
      Latency with = Latency.measure(inFlight, n -> RemoteCallBenchmark.ask(secret, n, inFlight));
      System.out.printf("%3d in flight: plain %s; encrypted %s%n", inFlight, without, with);
      times.add(with.p50() / without.p50());
      rates.add(with.perSecond() / without.perSecond());
    }
    System.out.printf(
        Locale.ROOT,
        "%3d in flight: an encrypted call takes %.2f times as long (p50), and there are %.2f times as many in a second%n",
        inFlight,
        median(times),
        median(rates));
  }

  private static void compareJoins(String cluster) {
    List<Double> ratios = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      double without = secondsOf(() -> new EchoNode("joining", cluster));
      double with = secondsOf(() -> encrypted("joining", cluster));
      System.out.printf(Locale.ROOT, "a join: plain %.2f s, encrypted %.2f s%n", without, with);
      ratios.add(with / without);
    }
    System.out.printf(Locale.ROOT, "an encrypted join takes %.2f times as long%n", median(ratios));
  }

  private static double secondsOf(Supplier<EchoNode> join) {
    long begun = System.nanoTime();
    EchoNode joined = join.get();
    double seconds = (System.nanoTime() - begun) / 1e9;
    joined.close();
    return seconds;
  }

  private static double median(List<Double> ratios) {
    List<Double> sorted = new ArrayList<>(ratios);
    Collections.sort(sorted);
    return sorted.get(sorted.size() / 2);
  }
}
