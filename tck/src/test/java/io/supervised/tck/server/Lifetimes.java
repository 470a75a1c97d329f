package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import java.io.IOException;
import java.util.List;

/** Assertions on the order in which a server starts and stops a module and its node, as the probes have recorded it. */
final class Lifetimes {

  private Lifetimes() {}

  /** How often the node's applications have started their first child. */
  static long starts(ServerNode node) throws IOException {
    return node.logbook().stream()
        .filter(line -> line.startsWith("module: start"))
        .count();
  }

  /** Waits for a further start. It sends no request, because that would start the node. */
  static void awaitStart(ServerNode node, long earlier) {
    Starting.holds(() -> {
      node.requireAlive();
      assertThat(starts(node)).as("%s joins by itself", node.name()).isGreaterThan(earlier);
    });
  }

  /** The node has left and rejoined a cluster with children, and these probes have started and stopped with it. */
  static void assertRejoined(ServerNode node, String... probes) {
    for (String probe : probes) {
      Eventually.holds(() -> assertThat(node.logbook())
          .containsSubsequence(probe + ": start", probe + ": stop", probe + ": start"));
    }
  }

  /** No probe has lacked anything, and no child has failed to start. */
  static void assertNoFailure(List<ServerNode> nodes) throws IOException {
    for (ServerNode node : nodes) {
      assertThat(node.logbook().stream()
              .filter(line -> line.contains("failed") && !ModuleScenario.isOwn(line)))
          .as("the probes of %s", node.name())
          .isEmpty();
      assertThat(node.said().lines().filter(line -> line.contains("SUPV00150")))
          .as("the log of %s", node.name())
          .isEmpty();
    }
  }
}
