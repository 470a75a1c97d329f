package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.engine.testing.TestTimeouts.START;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.event.NodeDown;
import io.supervised.event.NodeUp;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that know each other by names, as the pods of a StatefulSet do: who starts anew has another address. */
@Tag("proves:pods")
@Tag("processes")
class StatefulSetTest {

  private static final int PORT = TestPorts.draw();
  private static final String ALL = "[shop-0, shop-1, shop-2]";

  @TempDir
  Path folder;

  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, LaunchedProcess> pods = new TreeMap<>();

  @AfterEach
  void stop() {
    LaunchedProcess.killAll(pods.values());
  }

  @Test
  void a_pod_that_comes_back_at_another_address_joins_though_the_dns_is_not_asked_again()
      throws Exception {
    for (int number = 0; number < 3; number++) {
      start("shop-" + number, "127.0.0.1" + number);
    }
    awaitMembers(ALL, START);
    requireNonNull(pods.remove("shop-1")).kill();
    awaitMembers("[shop-0, shop-2]", SOON);
    start("shop-1", "127.0.0.19");
    awaitMembers(ALL, START);
  }

  private void awaitMembers(String members, Duration patience) {
    await()
        .atMost(patience)
        .until(() -> pods.keySet().stream()
            .map(this::lastLine)
            .distinct()
            .toList()
            .equals(List.of(members)));
  }

  private String lastLine(String pod) {
    try {
      List<String> seen = Files.readAllLines(folder.resolve(pod + ".log")).stream()
          .filter(line -> line.startsWith("["))
          .toList();
      return seen.isEmpty() ? "" : seen.get(seen.size() - 1);
    } catch (IOException notYet) {
      return "";
    }
  }

  private void start(String name, String address) throws IOException {
    addresses.put(name + ".shop-nodes", address);
    Files.writeString(
        folder.resolve("hosts"),
        addresses.entrySet().stream()
            .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
            .collect(Collectors.joining()));
    pods.put(
        name,
        Launcher.quickJvm(Main.class)
            .options(
                "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                "-Dsun.net.inetaddr.ttl=-1",
                "-Dsupervised.node.name=" + name,
                "-Dsupervised.transport.hosts=shop-0.shop-nodes,shop-1.shop-nodes,shop-2.shop-nodes",
                "-Dsupervised.transport.bind-address=" + name + ".shop-nodes",
                "-Dsupervised.transport.port=" + PORT,
                "-Dsupervised.store.type=memory",
                "-Dsupervised.transport.secret=known-to-these-pods",
                "-Dsupervised.lease.duration=" + TestTimeouts.LEASE,
                "-Dsupervised.node.start-timeout=" + START)
            .log(folder.resolve(name + ".log"))
            .start());
  }

  /** A pod. */
  static final class Main {

    public static void main(String... arguments) throws InterruptedException {
      SeContainerInitializer.newInstance()
          .disableDiscovery()
          .addExtensions(new SupervisedExtension())
          .addBeanClasses(Watcher.class)
          .initialize();
      Thread.currentThread().join();
    }
  }

  /** Writes down who is a member. */
  @ApplicationScoped
  public static class Watcher {

    void came(@Observes @NodeUp ClusterNode node, Supervisor supervisor) {
      tell(supervisor);
    }

    void went(@Observes @NodeDown ClusterNode node, Supervisor supervisor) {
      tell(supervisor);
    }

    private static void tell(Supervisor supervisor) {
      System.out.println(
          supervisor.nodes().stream().map(ClusterNode::name).sorted().toList());
    }
  }
}
