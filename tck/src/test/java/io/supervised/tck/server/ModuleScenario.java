package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Deploys the applications of {@link ModuleArchives} beside the test application, and reads what their beans have recorded. */
record ModuleScenario(ServerCluster cluster, Server server) {

  private static final Pattern STEP = Pattern.compile("^(library|stock|shop|office|early): ");
  private static final String BLOCKABLE = "early: session bean of a child";

  /** Work that runs before its WAR has started may lack the names of that module, but never gets those of another. */
  private static final Pattern BEFORE_ITS_WAR = Pattern.compile(
      "(library: \\w+|shop: node event) failed: javax.naming.*java:module/ModuleName.*");

  /** TomEE gives the threads of the node no names while {@code @Startup} beans run. */
  private static final Pattern BEFORE_TOMCAT = Pattern.compile(
      "shop: \\w+ failed: javax.naming.NameNotFoundException: Name \\[.*] is not bound in this Context.*");

  /** Whether a line of a logbook is one that this scenario checks itself. */
  static boolean isOwn(String line) {
    return STEP.matcher(line).find();
  }

  /** The children run on one node, are called from another, and continue there with their states. */
  void failOver(ServerNode first, ServerNode second) throws IOException {
    long ports = Ports.open(cluster.transportPort());
    Path ear = cluster.archives().modules(server, false).ear();
    try (Deployed leaving = new Deployed(cluster, first, ear)) {
      leaving.awaitChildren("start", "timer"); // no request has started the node
      leaving.assertVisit(1);
      try (Deployed staying = new Deployed(cluster, second, ear)) {
        staying.await(List.of("shop: node event"));
        staying.assertVisit(2);
        staying.await(List.of("shop: stage"));
        leaving.await(List.of("shop: node event", "shop: cluster-wide event"));
        leaving.undeploy();
        leaving.awaitChildren("call", "stop");
        staying.assertVisit(3);
        staying.awaitChildren("start", "call", "timer", "reminder");
        assertThat(staying.failures()).isEmpty();
      }
      assertThat(leaving.failures()).isEmpty();
    }
    awaitPorts(ports);
  }

  /** Each application runs alone, so that its children start with it. The second node uses the server's executor. */
  void callEarly(ServerNode first, ServerNode second) throws IOException {
    long ports = Ports.open(cluster.transportPort());
    if (!server.limits().containsKey(Check.MODULES)) {
      callEarly(first, cluster.archives().modules(server, false).earWithEarlyCalls());
      callEarly(first, cluster.archives().modules(server, true).earWithEarlyCalls());
    }
    callEarly(second, cluster.archives().modules(server, false).warWithEarlyCalls());
    awaitPorts(ports);
  }

  /** For a server that does not reveal the modules of an EAR. */
  void refuseHiddenModules(ServerNode node) throws IOException {
    awaitRefusal(node, cluster.archives().modules(server, false).ear(), "SUPV07024");
  }

  /** One deployment reports all modules. */
  void refuseIgnoredParts(ServerNode node) throws IOException {
    awaitRefusal(
        node,
        cluster.archives().modules(server, false).earWithIgnoredParts(),
        "SUPV07028.*shop.war.*supervised.cluster.name");
    assertThat(node.said()).containsPattern("SUPV07028.*office.war");
    assertThat(node.said().contains("SUPV07026")).isEqualTo(server.separatesOnlyWars());
  }

  private void awaitRefusal(ServerNode node, Path ear, String message) throws IOException {
    long ports = Ports.open(cluster.transportPort());
    int lines = node.logbook().size();
    node.deploy(ear);
    try {
      Starting.holds(() -> assertThat(node.said()).containsPattern(message));
      assertThat(node.logbook().stream().skip(lines)).noneMatch(ModuleScenario::isOwn);
    } finally {
      node.undeploy(ear);
    }
    awaitPorts(ports);
  }

  /** The next check counts the open ports. */
  private void awaitPorts(long expected) {
    Starting.holds(() -> assertThat(Ports.open(cluster.transportPort())).isEqualTo(expected));
  }

  private void callEarly(ServerNode node, Path archive) throws IOException {
    try (Deployed application = new Deployed(cluster, node, archive)) {
      application.await(List.of(
          BLOCKABLE,
          "early: startup bean",
          "early: startup bean of a WAR",
          "early: listener",
          "early: session bean for a listener",
          "early: asynchronous method"));
      if (archive.toString().endsWith(".ear")) {
        application.assertVisit(1);
        assertThat(node.said()).doesNotContain("SUPV07024");
      } else {
        application.awaitWar("shop");
      }
      List<String> failures = application
          .failures()
          .filter(BEFORE_ITS_WAR.asMatchPredicate().negate())
          .filter(BEFORE_TOMCAT.asMatchPredicate().negate())
          .toList();
      if (server.blocksSessionBeansDuringStart()) {
        assertThat(failures).singleElement().asString().startsWith(BLOCKABLE);
        assertThat(node.said()).contains("SUPV07083");
      } else {
        assertThat(failures).isEmpty();
      }
    }
  }

  /** An application on one node. */
  private static final class Deployed implements AutoCloseable {

    private final ServerCluster cluster;
    private final ServerNode node;
    private final Path archive;
    private final int earlierLines;
    private boolean undeployed;

    Deployed(ServerCluster cluster, ServerNode node, Path archive) throws IOException {
      this.cluster = cluster;
      this.node = node;
      this.archive = archive;
      this.earlierLines = node.logbook().size();
      node.deploy(archive);
    }

    private Stream<String> lines() throws IOException {
      return node.logbook().stream().skip(earlierLines).filter(ModuleScenario::isOwn);
    }

    Stream<String> failures() throws IOException {
      return lines().filter(line -> line.contains(" failed: "));
    }

    void awaitChildren(String... steps) {
      await(Stream.of("library", "stock", "shop", "office")
          .flatMap(child -> Stream.of(steps).map(step -> child + ": " + step))
          .toList());
    }

    /** Waits until the steps have run, with any outcome. */
    void await(List<String> steps) {
      Starting.holds(() ->
          assertThat(lines().map(line -> line.replaceFirst(" failed: .*", ""))).containsAll(steps));
    }

    void awaitWar(String root) {
      Starting.holds(() -> assertThat(node.questions().get(root + "/up.txt")).isEqualTo("up"));
    }

    void assertVisit(int number) {
      String name = archive.getFileName().toString().replace(".ear", "");
      awaitWar(name + "-shop");
      awaitWar(name + "-office");
      assertThat(node.questions().get(name + "-shop/visit"))
          .isEqualTo(List.of(number, number, number).toString());
      assertThat(node.questions().get(name + "-office/visit")).isEqualTo(String.valueOf(number));
    }

    void undeploy() {
      undeployed = true;
      long ports = Ports.open(cluster.transportPort());
      node.undeploy(archive);
      Starting.holds(() -> assertThat(Ports.open(cluster.transportPort())).isLessThan(ports));
    }

    @Override
    public void close() {
      if (!undeployed) {
        undeploy();
      }
    }
  }
}
