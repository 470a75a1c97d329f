package io.supervised.tck.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.DatabaseKind;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replaces three nodes of the previous release in the production set-up as the manual says, and then restarts the new
 * ones in turn. Meanwhile each node runs an {@link EntityLoad}. The system property {@code upgrades} repeats it, and
 * {@code upgrade.deadline} shortens the deadline of calls, which allows for a busy machine.
 */
@Isolated("its nodes use CPU time for as long as other tests delay it")
@Tag("proves:rolling-upgrade")
@Tag("processes")
class ProductionUpgradeTest {

  private static final int NODES = 3;
  private static final int RESTARTS = Integer.getInteger("restarts", NODES);
  private static final Duration SOON = TimeFactor.minutes(2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path logs;

  private final Deque<BuildProcess> running = new ArrayDeque<>();
  private final List<String> reports = new ArrayList<>();
  private DatabaseServer server;
  private BuildProcess.Site site;
  private int hosts;

  static IntStream upgrades() {
    return IntStream.range(0, Integer.getInteger("upgrades", 1));
  }

  @BeforeEach
  void startDatabase() throws IOException {
    server = new DatabaseServer(DatabaseKind.POSTGRESQL);
    site = new BuildProcess.Site(TestPorts.draw(), logs);
  }

  @AfterEach
  void end() {
    running.forEach(BuildProcess::kill);
    server.close();
  }

  @ParameterizedTest
  @MethodSource("upgrades")
  void no_operation_fails_while_the_nodes_are_replaced_and_restarted(int upgrade)
      throws IOException {
    for (int node = 0; node < NODES; node++) {
      running.add(BuildProcess.ofThePreviousBuild(
          "old-" + node, site, BuildProcess.PREVIOUS_LEVEL, options()));
    }
    running.forEach(ProductionUpgradeTest::load);
    awaitLives();

    for (int node = 0; node < NODES + RESTARTS; node++) {
      stopOldest();
      add("new-" + node);
    }
    awaitLives();

    running.forEach(this::unload);
    System.out.println("Upgrade " + upgrade + ": " + String.join("; ", reports));
    assertThat(reports)
        .hasSize(2 * NODES + RESTARTS)
        .allMatch(report -> report.startsWith("0 failed"));
    for (int node = 0; node < NODES + RESTARTS; node++) {
      assertThat(Files.readAllLines(logs.resolve("new-" + node + ".log")))
          .noneMatch(line -> line.matches("(ERROR|SEVERE).*"));
    }
  }

  private void add(String name) throws IOException {
    running.add(BuildProcess.ofThisBuild(name, site, FormatGate.CURRENT, options()));
    load(running.getLast());
  }

  private String[] options() {
    return Stream.concat(
            Stream.of(BuildProcess.production(server, "127.0.0." + ++hosts)),
            Stream.of(
                "-D" + StartObserver.ENABLED + "=true",
                "-Dsupervised.call.deadline="
                    + System.getProperty("upgrade.deadline", TestTimeouts.SOON.toString())))
        .toArray(String[]::new);
  }

  private static void load(BuildProcess node) {
    assertThat(node.ask("load")).isEqualTo("loading");
  }

  private void unload(BuildProcess node) {
    reports.add(node.ask("unload"));
  }

  /** A load balancer would send it no further requests. */
  private void stopOldest() {
    unload(running.element());
    BuildProcess oldest = running.remove();
    oldest.close();
    await().atMost(SOON).until(() -> !running.element().ask("nodes").contains(oldest.name()));
    awaitLives();
  }

  /** Waits until each node has ended further lives. */
  private void awaitLives() {
    for (BuildProcess node : running) {
      long before = Long.parseLong(node.ask("lives"));
      await().atMost(SOON).until(() -> Long.parseLong(node.ask("lives")) > before + 1);
    }
  }
}
