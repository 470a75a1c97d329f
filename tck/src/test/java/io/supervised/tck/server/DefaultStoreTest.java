package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** Two servers of one machine, each with the default directory that it chooses itself. */
@Tag("servers")
class DefaultStoreTest {

  /** The default, which the harness would replace with memory. */
  private static final Map<String, String> DEFAULT_STORE =
      Map.of("supervised.store.type", "persistent");

  static Stream<Server> writable() {
    return Servers.chosen().filter(Server::hasWritableFolder);
  }

  static Stream<Server> readOnly() {
    return Servers.chosen().filter(server -> !server.hasWritableFolder());
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("writable")
  void data_survives_the_kill_of_all_nodes_and_a_redeployment(Server server) throws IOException {
    obtain(server);
    try (ServerCluster cluster = new ServerCluster(server, "-store", Archives.libraries())) {
      ServerNode a = cluster.begin("a", server, DEFAULT_STORE);
      awaitJoined(a);
      assertThat(punch(a)).isEqualTo("card=1");
      Path folder =
          ServerFiles.work().resolve("nodes").resolve(server.id() + "-store").resolve("a");
      assertThat(folder).isDirectoryRecursivelyContaining("glob:**/supervised-data/a-*.journal");

      ServerNode b = cluster.begin("b", server, DEFAULT_STORE);
      awaitJoined(b);
      a.kill();
      Eventually.settled(b);
      assertThat(punch(b)).isEqualTo("card=2");
      b.kill();

      a.startAgain();
      awaitJoined(a);
      assertThat(punch(a)).as("on the node that was killed first").isEqualTo("card=3");

      if (!server.limits().containsKey(Check.REDEPLOY)) {
        Path war = a.war();
        a.undeploy(war);
        Starting.holds(
            () -> assertThat(a.questions().isThere(ServerNode.APPLICATION)).isFalse());
        a.deploy(war);
        awaitJoined(a);
        assertThat(punch(a)).as("after a redeployment").isEqualTo("card=4");
      }
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("readOnly")
  void a_node_that_cannot_create_its_directory_is_refused(Server server) throws IOException {
    obtain(server);
    try (ServerCluster cluster = new ServerCluster(server, "-store", Archives.libraries())) {
      ServerNode a = cluster.begin("a", server, DEFAULT_STORE);
      Starting.holds(() -> assertThat(a.said()).contains("StartupException: SUPV00420"));
    }
  }

  private static void obtain(Server server) {
    try {
      server.obtain();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
  }

  private static void awaitJoined(ServerNode node) {
    Starting.up(node);
    Starting.holds(() -> assertThat(node.nodes()).contains(node.name()));
  }

  private static String punch(ServerNode node) {
    return node.askEntities("punch card");
  }
}
