package io.supervised.tck.upgrade;

import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A {@link BuildNode} in a process of its own. */
final class BuildProcess implements AutoCloseable {

  static final int PREVIOUS_LEVEL = 8;

  /** The first port and the folder for the logs of the nodes of one cluster. */
  record Site(int port, Path logs) {}

  /** The option that leaves the cluster name unset. */
  static final String UNNAMED = "-Dupgrade.unnamed=true";

  private final String name;
  private final LaunchedProcess process;

  private BuildProcess(
      String node, String classPath, Site site, int formatLevel, String... options) {
    name = node;
    process = Launcher.quickJvm(BuildNode.class)
        .options(
            "-Xmx128m",
            "-Dsupervised.node.name=" + node,
            List.of(options).contains(UNNAMED)
                ? List.of()
                : List.of("-Dsupervised.cluster.name=upgrade-test"),
            // the previous release has no generated secret
            "-Dsupervised.transport.insecure=true",
            "-Dsupervised.cluster.format-level=" + formatLevel,
            "-Dsupervised.transport.port=" + site.port(),
            "-Dsupervised.transport.port-range=" + TestPorts.NODES,
            // the machine may be busy with other things
            "-Dsupervised.call.deadline=" + TestTimeouts.SOON,
            "-Dsupervised.lease.duration=" + TestTimeouts.LEASE,
            "-Dsupervised.node.start-timeout=" + TestTimeouts.START,
            "-Dsupervised.bean.fencedLock.passivate-after=PT1S",
            List.of(options))
        .options(
            Stream.of(options)
                    .anyMatch(option -> option.matches("-Dsupervised.(store\\.|data-source).*"))
                ? List.of()
                : List.of("-Dsupervised.store.type=memory"))
        .classPath(classPath)
        .in(site.logs())
        .answering()
        .log(site.logs().resolve(node + ".log"))
        .start();
  }

  /** The options for database discovery, partitioned state, TLS and a strict store. */
  static String[] production(DatabaseServer server, String address) {
    return new String[] {
      "-D" + Database.URL + "=" + server.url(),
      "-Dsupervised.transport.data-source=" + Database.NAME,
      "-Dsupervised.transport.outage-tolerance=" + TestTimeouts.LEASE.multipliedBy(3),
      "-Dsupervised.transport.bind-address=" + address,
      "-Dsupervised.transport.secret=only-for-the-upgrade-test",
      "-Dsupervised.store.data-source=" + Database.NAME,
      "-Dsupervised.store.on-failure=refuse"
    };
  }

  /** A node of the present build; returns when it has joined. */
  static BuildProcess ofThisBuild(String node, Site site, int formatLevel, String... options)
      throws IOException {
    return joined(
        new BuildProcess(node, System.getProperty("java.class.path"), site, formatLevel, options),
        site);
  }

  /** A node of the previous build. */
  static BuildProcess ofThePreviousBuild(String node, Site site) throws IOException {
    return ofThePreviousBuild(node, site, PREVIOUS_LEVEL);
  }

  /** The same, with a configured format level and further options for the JVM. */
  static BuildProcess ofThePreviousBuild(String node, Site site, int formatLevel, String... options)
      throws IOException {
    return joined(
        new BuildProcess(node, PreviousRelease.classPath(), site, formatLevel, options), site);
  }

  private static BuildProcess joined(BuildProcess started, Site site) {
    String first = started.process.readLine().orElse("nothing");
    if (!"ready".equals(first)) {
      started.kill();
      throw new IllegalStateException("said " + first + " instead of ready; see " + site.logs());
    }
    return started;
  }

  String name() {
    return name;
  }

  /** The answer to an order. */
  String ask(String order) {
    process.send(order);
    return process.readLine().orElse("ended");
  }

  /** Ends it with SIGKILL. */
  void kill() {
    process.kill();
  }

  /** Lets it leave in order. */
  @Override
  public void close() {
    process.closeInput();
    process.awaitExitOrKill(Duration.ofSeconds(60));
  }
}
