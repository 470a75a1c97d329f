package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.server.kind.Servers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Rolls release 1, 2, 1, 2 through two WildFly servers under load. It takes minutes, so it runs only with {@code -Dreleases=true}. */
@Tag("servers")
@EnabledIfSystemProperty(named = "releases", matches = "true")
class ReleasesUnderLoadTest {
  private static final int CALLERS = 2;
  private static final int ORDERS = 16;
  private static final int CALLS_PER_STEP = 300;

  /** Acts as a load balancer, which lets the requests to a server complete before it is redeployed. */
  private final ReadWriteLock balancer = new ReentrantReadWriteLock(true);

  private final AtomicInteger calls = new AtomicInteger();
  private final List<CompletableFuture<Void>> callers = new ArrayList<>();
  private List<ServerNode> targets = List.of();
  private volatile boolean done;

  @Test
  void no_call_fails_and_no_value_is_lost(@TempDir Path folder) throws Exception {
    Server wildFly = Servers.chosen()
        .filter(server -> server.id().equals("wildfly"))
        .findFirst()
        .orElseThrow();
    wildFly.obtain();
    List<Path> wars = List.of(ShopRelease.war(1, folder), ShopRelease.war(2, folder));
    try (ServerCluster cluster = new ServerCluster(wildFly, "-releases", Archives.libraries())) {
      List<ServerNode> nodes = List.of(cluster.begin("a"), cluster.begin("b"));
      for (ServerNode node : nodes) {
        node.undeploy(Path.of(ServerNode.APPLICATION + ".war"));
        node.deploy(wars.get(0));
      }
      nodes.forEach(node -> awaitRelease(node, 1));
      routeTo(nodes);
      IntStream.range(0, CALLERS)
          .forEach(caller -> callers.add(
              CompletableFuture.runAsync(() -> call(caller), task -> new Thread(task).start())));
      awaitCalls();
      for (int release : List.of(2, 1, 2)) {
        for (int node = 0; node < 2; node++) {
          routeTo(List.of(nodes.get(1 - node)));
          nodes.get(node).deploy(wars.get(release - 1));
          awaitRelease(nodes.get(node), release);
          routeTo(nodes);
          awaitCalls();
        }
      }
      done = true;
      callers.forEach(CompletableFuture::join);
      System.out.println("Releases 1, 2, 1, 2: " + calls + " calls, none failed");
    } finally {
      done = true;
    }
  }

  private void call(int caller) {
    int[][] byRelease = new int[ORDERS][3];
    for (int turn = 0; !done; turn++) {
      int order = turn % ORDERS;
      balancer.readLock().lock();
      try {
        String answer = targets
            .get(turn / ORDERS % targets.size())
            .questions()
            .get("shop/?order-" + caller + "-" + order);
        int release = answer.charAt(0) - '0';
        int all = turn / ORDERS + 1;
        assertThat(answer).isEqualTo("%d %d %d %d", release, ++byRelease[order][release], all, all);
        calls.incrementAndGet();
      } finally {
        balancer.readLock().unlock();
      }
    }
  }

  private void routeTo(List<ServerNode> nodes) {
    balancer.writeLock().lock();
    try {
      targets = nodes;
    } finally {
      balancer.writeLock().unlock();
    }
  }

  private void awaitCalls() {
    int enough = calls.get() + CALLS_PER_STEP;
    Starting.holds(() -> assertThat(
            calls.get() >= enough || callers.stream().anyMatch(CompletableFuture::isDone))
        .isTrue());
    callers.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
  }

  private static void awaitRelease(ServerNode node, int release) {
    Starting.holds(() -> assertThat(status(node)).isEqualTo("release " + release + ", nodes 2"));
  }

  private static String status(ServerNode node) {
    try {
      return node.questions().get("shop/");
    } catch (IllegalStateException deploying) {
      return deploying.toString();
    }
  }
}
