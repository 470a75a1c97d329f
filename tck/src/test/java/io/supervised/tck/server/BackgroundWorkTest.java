package io.supervised.tck.server;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.tck.server.kind.Servers;
import io.supervised.tck.work.RunLog;
import io.supervised.tck.work.RunLog.Entry;
import io.supervised.tck.work.RunLog.Event;
import io.supervised.tck.work.WorkServlet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Takes loops, timers and long reminders on two servers, set up for production, through a network partition, a
 * {@code kill -9} and a rolling restart. Before each of these, both nodes are in the middle of all three kinds of work.
 */
@Tag("servers")
class BackgroundWorkTest {

  private static final List<String> BEANS = List.of("listener", "poller", "export");
  private static final Set<Event> FAULTS = Set.of(Event.BEGAN_BESIDE_ANOTHER, Event.UNDELIVERABLE);

  private RunLog log;
  private List<ServerNode> nodes;

  static Stream<ApplicationServer> wildFly() {
    return Servers.chosenApplicationServers().filter(server -> server.id().equals("wildfly"));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("wildFly")
  void no_two_runs_overlap_and_no_attempt_is_used_up(
      ApplicationServer wildFly, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path runs)
      throws IOException {
    assumeTrue(LoopbackPartition.isPossible(), "a network partition needs root and iptables");
    try {
      wildFly.obtain();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    log = new RunLog(runs);
    try (ProductionCluster cluster =
        new ProductionCluster(wildFly, "work", ShopWar::backgroundWork)) {
      nodes = cluster.start(2, Map.of(RunLog.FOLDER, runs.toString()));
      submitExports();
      partition(cluster);
      restart("kill -9", nodes.get(0), ServerNode::kill);
      for (ServerNode node : nodes) {
        restart("stop", node, ServerNode::stop);
      }
      complete();
    }
  }

  private void submitExports() throws IOException {
    awaitBothMembers();
    childrenOf("export").forEach(export -> ask(nodes.get(0), "submit?" + export));
    awaitWorkOnBothNodes();
  }

  /** Both nodes reach the database, whose tie-breaker lets either continue. */
  private void partition(ProductionCluster cluster) throws IOException {
    report("partition");
    LoopbackPartition partition = cluster.partition();
    try (partition) {
      await(() -> assertAllWorkRunsOn(running().get("listener-0")));
      report("healing");
    }
    awaitWorkOnBothNodes();
  }

  private void restart(String way, ServerNode node, Consumer<ServerNode> end) throws IOException {
    report(way + " of node " + node.name());
    end.accept(node);
    await(() -> assertAllWorkRunsOn(nodes.get(1 - nodes.indexOf(node)).name()));
    report("start of node " + node.name());
    node.startAgain();
    awaitWorkOnBothNodes();
  }

  private void complete() throws IOException {
    report("completion");
    log.allowCompletion();
    await(() -> {
      assertThat(childrenOf("export"))
          .allSatisfy(export -> assertThat(ask(nodes.get(0), "outcome?" + export))
              .isEqualTo("1 completed, 0 pending"));
      assertThat(childrenOf("poller"))
          .allSatisfy(poller -> assertThat(completionsOf(poller)).isGreaterThan(1));
    });
  }

  private void awaitBothMembers() throws IOException {
    await(() -> {
      for (ServerNode node : nodes) {
        node.requireAlive();
        assertThat(ask(node, "members")).isEqualTo("2");
      }
    });
    nodes.forEach(ProductionCluster::awaitReadiness);
  }

  private void awaitWorkOnBothNodes() throws IOException {
    awaitBothMembers();
    await(() -> {
      Map<String, String> running = running();
      assertThat(running)
          .isEqualTo(children().stream()
              .collect(toMap(child -> child, child -> ask(nodes.get(0), "owner?" + child))));
      for (String bean : BEANS) {
        assertThat(childrenOf(bean))
            .as("the nodes of %s", bean)
            .map(running::get)
            .contains("a", "b");
      }
    });
  }

  private void assertAllWorkRunsOn(String node) throws IOException {
    assertThat(running())
        .containsOnlyKeys(children())
        .allSatisfy((child, its) -> assertThat(its).as(child).isEqualTo(node));
  }

  /** Waits until the assertion holds. An overlap or a used-up attempt fails the test at once. */
  private void await(ThrowingRunnable assertion) throws IOException {
    Starting.holds(() -> {
      if (faults().isEmpty()) {
        assertion.run();
      }
    });
    assertThat(faults()).as("the faults in %s", log.folder()).isEmpty();
  }

  private List<Entry> faults() throws IOException {
    return log.entries().stream()
        .filter(entry -> FAULTS.contains(entry.event()))
        .toList();
  }

  /** The node of each child whose last run has begun, and has recorded no end. */
  private Map<String, String> running() throws IOException {
    Map<String, String> running = new HashMap<>();
    for (Entry entry : log.entries()) {
      if (entry.event() == Event.BEGAN) {
        running.put(entry.child(), entry.node());
      } else {
        running.remove(entry.child());
      }
    }
    return running;
  }

  private long completionsOf(String child) throws IOException {
    return log.entries().stream()
        .filter(entry -> entry.child().equals(child) && entry.event() == Event.COMPLETED)
        .count();
  }

  private static List<String> children() {
    return BEANS.stream().flatMap(bean -> childrenOf(bean).stream()).toList();
  }

  private static List<String> childrenOf(String bean) {
    return IntStream.range(0, WorkServlet.INSTANCES)
        .mapToObj(number -> bean + "-" + number)
        .toList();
  }

  private static String ask(ServerNode node, String question) {
    return node.questions().get("shop/work/" + question);
  }

  /** The time relates a step to the logs of the nodes. */
  private static void report(String step) {
    System.out.println(Instant.now() + " " + step);
  }
}
