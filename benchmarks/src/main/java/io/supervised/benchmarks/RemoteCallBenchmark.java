package io.supervised.benchmarks;

import io.supervised.Child;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.jgroups.Address;

/**
 * Calls to a child in another JVM on this machine, beside request and response over JGroups alone between the same two JVMs, with
 * 1, 64 and 512 of them in flight. The two alternate, and the last run of each counts. Each side has its own process.
 */
public final class RemoteCallBenchmark {

  private static final int TURNS = 4;

  private RemoteCallBenchmark() {}

  /** Runs the benchmark; with an argument, only the other end of it. */
  public static void main(String[] args) throws Exception {
    String cluster =
        args.length > 0 ? args[0] : "benchmark-" + ProcessHandle.current().pid();
    if (args.length > 0) {
      serve(cluster);
      return;
    }
    LaunchedProcess server = otherEnd(RemoteCallBenchmark.class, cluster);
    try (RawChannel raw = new RawChannel(1);
        EchoNode node = new EchoNode("asking", cluster)) {
      Address other = raw.other();
      Child<Echo> echo = node.echo(false);
      for (int inFlight : List.of(1, 64, 512)) {
        compare(inFlight, n -> raw.ask(other, n), n -> ask(echo, n, inFlight));
      }
    } finally {
      server.terminate();
      server.awaitExit();
    }
  }

  /** A process that serves what this one asks. */
  static LaunchedProcess otherEnd(Class<?> main, String cluster) {
    return Launcher.jvm(main, cluster)
        .options("-Xmx512m")
        .log(Path.of(System.getProperty("java.io.tmpdir"), cluster + ".log"))
        .start();
  }

  private static void serve(String cluster) throws Exception {
    RawChannel raw = new RawChannel(0);
    EchoNode node = new EchoNode("answering", cluster);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      node.close();
      raw.close();
    }));
    Thread.currentThread().join();
  }

  /** One at a time is how a thread waits for its call; more are how a program does that does not wait. */
  static CompletionStage<Long> ask(Child<Echo> echo, long number, int inFlight) {
    if (inFlight == 1) {
      long answer = echo.call(child -> child.echo(number));
      return CompletableFuture.completedStage(answer);
    }
    return echo.callAsync(child -> child.echo(number));
  }

  private static void compare(
      int inFlight,
      LongFunction<CompletionStage<Long>> raw,
      LongFunction<CompletionStage<Long>> ours)
      throws InterruptedException {
    Latency ofRaw = Latency.measure(inFlight, raw);
    Latency ofOurs = Latency.measure(inFlight, ours);
    for (int turn = 1; turn < TURNS; turn++) {
      ofRaw = Latency.measure(inFlight, raw);
      ofOurs = Latency.measure(inFlight, ours);
    }
    System.out.printf(Locale.ROOT, "%3d in flight: JGroups %s%n", inFlight, ofRaw);
    System.out.printf(Locale.ROOT, "%3d in flight: call    %s%n", inFlight, ofOurs);
    System.out.printf(
        Locale.ROOT,
        "%3d in flight: a call takes %.2f times as long (p50), and there are %.2f times as many in a second%n",
        inFlight,
        ofOurs.p50() / ofRaw.p50(),
        ofOurs.perSecond() / ofRaw.perSecond());
  }
}
