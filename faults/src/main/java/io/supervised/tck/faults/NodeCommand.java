package io.supervised.tck.faults;

import io.supervised.tck.faults.history.Life;
import io.supervised.tck.faults.network.Network;
import io.supervised.tck.faults.node.FaultyNode;
import io.supervised.tck.faults.node.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How a node's JVM is started: small, on its own host if there is one, with what it says in a file beside its history. The system property {@code faults.jvm} adds JVM options, such as a CDS archive. */
record NodeCommand(ClusterOptions options, Network network, String cluster, Path folder) {

  static String name(int node) {
    return "n" + node;
  }

  Process start(int node, Life life) throws IOException {
    List<String> command = new ArrayList<>(network.prefix(node));
    command.addAll(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx" + options.heapMegabytes() + "m",
        "-Xss256k",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:MetaspaceSize=128m",
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-BytecodeVerificationRemote",
        "-XX:+ExitOnOutOfMemoryError",
        "-Dorg.jboss.logging.provider=jdk",
        "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %3$s %5$s%6$s%n"));
    Stream.of(System.getProperty("faults.jvm", "").split(" "))
        .filter(option -> !option.isEmpty())
        .forEach(command::add);
    command.addAll(settings(node, life).options());
    command.add(FaultyNode.class.getName());
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    clocks().ifPresent(clocks -> builder.environment().putAll(clocks.environment(node)));
    builder.redirectErrorStream(true);
    builder.redirectOutput(
        folder.resolve(life.node() + "-" + life.incarnation() + ".log").toFile());
    return builder.start();
  }

  /** The nodes' own clocks, if they are to have such. */
  Optional<NodeClocks> clocks() {
    return options.clocks().map(library -> new NodeClocks(library, folder));
  }

  private NodeSettings settings(int node, Life life) {
    List<String> peers = options.hosts().mapToObj(network::address).toList();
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
        options.ownership(),
        options.encrypted(),
        options.replicas(),
        options.explained() ? options.adminPort() : 0);
  }
}
