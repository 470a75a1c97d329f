package io.supervised.faults;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.faults.history.Life;
import io.supervised.faults.network.Network;
import io.supervised.faults.node.FaultyNode;
import io.supervised.faults.node.NodeSettings;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How a node's JVM is started: small, on its own host if there is one, with what it says in a file beside its history. The system property {@code faults.jvm} adds JVM options, such as a CDS archive. */
record NodeCommand(ClusterOptions options, Network network, String cluster, Path folder) {

  static String name(int node) {
    return "n" + node;
  }

  LaunchedProcess start(int node, Life life) {
    return Launcher.quickJvm(FaultyNode.class)
        .options(
            "-Xmx" + options.heapMegabytes() + "m",
            "-Xss256k",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dorg.jboss.logging.provider=jdk",
            "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %3$s %5$s%6$s%n")
        .optionsFrom("faults.jvm")
        .options(settings(node, life).options())
        .behind(network.prefix(node))
        .environment(clocks().map(clocks -> clocks.environment(node)).orElse(Map.of()))
        .log(folder.resolve(life.node() + "-" + life.incarnation() + ".log"))
        .start();
  }

  /** The nodes' own clocks, if they are to have such. */
  Optional<NodeClocks> clocks() {
    return options.clocks().map(library -> new NodeClocks(library, folder));
  }

  private NodeSettings settings(int node, Life life) {
    List<String> peers = options.hosts().mapToObj(network::address).toList();
    OwnershipOptions wanted = options.ownership();
    return new NodeSettings(
        cluster,
        life,
        folder.toAbsolutePath(),
        network.address(node),
        peers,
        options.port(),
        options.ports(),
        options.children(),
        options.effectMillis(),
        options.counters(),
        options.load(),
        new OwnershipOptions(
            wanted.lease(),
            wanted.quorum(),
            options.trustsRefusals(Set.copyOf(peers).size() > 1),
            wanted.available(),
            wanted.tieBreaker(),
            OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
            FormatGate.CURRENT),
        options.stored(),
        options.encrypted(),
        options.replicas(),
        options.explained() ? options.adminPort() : 0);
  }
}
