package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import io.supervised.tck.server.kind.Servers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** WildFly, Open Liberty and Quarkus in one cluster. Takes minutes, so it runs only with {@code -Dsupervised.tck.mixed=true}. */
@Tag("servers")
@Tag("deployments")
@EnabledIfSystemProperty(named = "supervised.tck.mixed", matches = "true")
class MixedClusterTest {

  private static final int CHILDREN = 1_000;

  private final ExecutorService operator = Executors.newSingleThreadExecutor();
  private int calls;

  @AfterEach
  void end() {
    operator.shutdownNow();
  }

  @Test
  void durable_children_survive_a_rolling_restart_without_a_failed_call(@TempDir Path stores)
      throws Exception {
    List<Server> kinds =
        Stream.of("quarkus", "wildfly", "liberty").map(Servers::named).toList();
    kinds.forEach(Server::obtain);
    try (ServerCluster cluster = new ServerCluster(kinds.get(0), "-mixed", Archives.libraries())) {
      ServerNode[] nodes = kinds.stream()
          .map(kind -> cluster.begin(
              kind.id(),
              kind,
              Map.of("supervised.store.path", stores.resolve(kind.id()).toString())))
          .toArray(ServerNode[]::new);
      Starting.up(nodes);
      Eventually.settled(nodes);
      callAll(nodes[0]);

      for (int i = 0; i < nodes.length; i++) {
        ServerNode restarting = nodes[i];
        assertThat(restarting.localChildren()).anyMatch(child -> child.startsWith("counter-"));
        Future<?> restart = operator.submit(() -> {
          restarting.stop();
          restarting.startAgain();
          Starting.up(restarting);
          Eventually.settled(nodes);
          return null;
        });
        while (!restart.isDone()) {
          callNext(nodes[(i + 1) % nodes.length]);
        }
        restart.get();
      }
      callAll(nodes[0]);
      System.out.println(calls + " calls to " + CHILDREN + " children, none failed");
    }
  }

  private void callAll(ServerNode caller) {
    for (int i = 0; i < CHILDREN; i++) {
      callNext(caller);
    }
  }

  /** A lost or repeated call shows as a wrong count. */
  private void callNext(ServerNode caller) {
    String child = "counter-" + calls % CHILDREN;
    assertThat(caller.answer("count " + child))
        .as(child)
        .isEqualTo(Integer.toString(calls / CHILDREN + 1));
    calls++;
  }
}
