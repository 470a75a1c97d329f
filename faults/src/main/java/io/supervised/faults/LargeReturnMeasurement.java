package io.supervised.faults;

import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppProcess;
import io.supervised.faults.network.Link;
import io.supervised.faults.network.Namespaces;
import io.supervised.faults.network.Network;
import io.supervised.faults.scale.Account;
import io.supervised.faults.scale.Document;
import io.supervised.faults.scale.ScaleCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Cuts one of three nodes off from many active children, and measures the slowest call on the other two while it returns. Needs network namespaces. */
public final class LargeReturnMeasurement {

  private static final String HELP = """
      LargeReturnMeasurement: the slowest call on the majority while an evicted node returns
      --children=100000  active, with 1 kB each
      --rounds=3
      --heap=2048        of each node, in MB
      System properties supervised.* apply to all nodes, and app.jvm adds JVM options.""";

  private static final int NODES = 3;
  private static final int IN_FLIGHT = 128;
  private static final int PAUSE_MILLIS = 5;
  private static final int SAMPLE_STEP = 50;
  private static final long LIMIT_MILLIS = 1_000;

  private final Network network;
  private final int children;
  private final List<AppProcess> nodes = new ArrayList<>();

  private LargeReturnMeasurement(Network network, int children) {
    this.network = network;
    this.children = children;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    ExitCode.endWith(
        () -> measure(new CommandLine(arguments, Set.of("children", "rounds", "heap"))), HELP);
  }

  private static boolean measure(CommandLine line) throws IOException, InterruptedException {
    Path folder =
        Files.createTempDirectory(Files.createDirectories(Path.of("target/scaling")), "return");
    System.out.println("logs in " + folder);
    try (Network network = Namespaces.open(NODES);
        AppCluster processes = new AppCluster(
            folder,
            line.number("heap", 2048, 64),
            settings(network),
            ScaleCommands.class,
            Account.class,
            Document.class)) {
      LargeReturnMeasurement run =
          new LargeReturnMeasurement(network, line.number("children", 100_000, 100));
      run.fill(processes);
      long slowest = 0;
      for (int round = line.number("rounds", 3, 1); round > 0; round--) {
        slowest = Math.max(slowest, run.cutAndMend());
      }
      return slowest <= LIMIT_MILLIS;
    }
  }

  private static Map<String, String> settings(Network network) {
    return Map.of(
        "supervised.transport.hosts",
            IntStream.rangeClosed(1, NODES)
                .mapToObj(network::address)
                .collect(Collectors.joining(",")),
        "supervised.transport.insecure", "true",
        "supervised.call.deadline", "1m",
        "supervised.bean.document.passivate-after", "1h");
  }

  private void fill(AppCluster processes) throws IOException, InterruptedException {
    for (int node = 1; node <= NODES; node++) {
      nodes.add(processes.start("n" + node, Map.of(), network.prefix(node)));
    }
    AppCluster.awaitBalanced(nodes);
    nodes.get(0).ask("write", 0, children, 1, 1, IN_FLIGHT);
    System.out.println(children + " children are active");
  }

  /** Returns the latency of the slowest call during the return, in milliseconds. */
  private long cutAndMend() throws InterruptedException {
    List<AppProcess> majority = nodes.subList(0, NODES - 1);
    for (int node = 1; node < NODES; node++) {
      network.cut(new Link(node, NODES));
      network.cut(new Link(NODES, node));
    }
    long failover = awaitAllChildren(majority);
    // only now, because the outcome of a call in flight to the isolated node would be unknown
    for (AppProcess node : majority) {
      node.ask("start-load", UUID.randomUUID(), PAUSE_MILLIS);
    }
    network.mendAll();
    long rebalance = awaitAllChildren(nodes);
    long calls = 0;
    long slowest = 0;
    for (AppProcess node : majority) {
      String report = node.ask("stop-load");
      calls += ScaleCluster.field(report, 0);
      slowest = Math.max(slowest, ScaleCluster.field(report, 1));
    }
    nodes.get(NODES - 1).ask("verify", 0, children, SAMPLE_STEP, 1, IN_FLIGHT);
    System.out.println("failover " + failover + " ms, return " + rebalance + " ms; the slowest of "
        + calls + " calls took " + slowest + " ms (limit " + LIMIT_MILLIS + ")");
    return slowest;
  }

  /** Returns how many milliseconds it took until these nodes were balanced and ran all children. */
  private long awaitAllChildren(List<AppProcess> members) {
    long begun = System.nanoTime();
    // The cluster also counts as balanced while a node has yet to receive the entries.
    for (AppProcess node : members) {
      AppCluster.await("children on " + node.name(), () -> Long.parseLong(node.ask("active")) > 0);
    }
    AppCluster.awaitBalanced(members);
    AppCluster.await("all children", () -> {
      long active = 0;
      for (AppProcess node : members) {
        active += Long.parseLong(node.ask("active"));
      }
      return active >= children;
    });
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
  }
}
