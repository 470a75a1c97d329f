package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with a node that is told to end, in a container that takes no notice of that. */
@Tag("proves:short-silence")
@Tag("processes")
class SigtermTest {

  private static final int PORT = TestPorts.draw();

  @TempDir
  Path folder;

  @Test
  void a_node_of_a_process_that_is_told_to_end_leaves_in_order() throws Exception {
    try (Application stays = Application.start(PORT, Map.of(), Waiter.class)) {
      Path log = folder.resolve("log");
      LaunchedProcess process = start(log);
      try {
        Supervisor supervisor = stays.get(Supervisor.class);
        await().atMost(START).until(() -> supervisor.nodes().size() == 2);
        await().atMost(SOON).until(() -> Files.readString(log).contains("serves"));
        await()
            .atMost(SOON)
            .until(() -> supervisor
                .find("waiter@ends")
                .map(ChildInfo::state)
                .equals(Optional.of(ChildState.ACTIVE)));
        process.terminate();
        await().atMost(SOON).until(() -> !process.isAlive());
        assertThat(Files.readString(log)).contains("Waiter stops");
        await()
            .atMost(SOON)
            .untilAsserted(
                () -> assertThat(supervisor.nodes()).containsExactly(supervisor.localNode()));
      } finally {
        process.kill();
      }
    }
  }

  private static LaunchedProcess start(Path log) {
    return Launcher.quickJvm(Main.class)
        .options(
            "-Dsupervised.node.name=ends",
            "-Dsupervised.store.type=memory",
            "-Dsupervised.transport.insecure=true",
            "-Dsupervised.transport.port=" + PORT,
            "-Dsupervised.transport.port-range=" + TestPorts.NODES,
            "-Dsupervised.cluster.name=extension-test",
            "-Dsupervised.lease.duration=" + TestTimeouts.LEASE,
            "-Dsupervised.node.start-timeout=" + START)
        .log(log)
        .start();
  }

  /** The process. */
  static final class Main {

    public static void main(String... arguments) throws InterruptedException {
      SeContainerInitializer.newInstance()
          .disableDiscovery()
          .addProperty("org.jboss.weld.se.shutdownHook", false)
          .addExtensions(new SupervisedExtension())
          .addBeanClasses(Waiter.class)
          .initialize();
      System.out.println("The container serves");
      Thread.currentThread().join();
    }
  }

  /** One on each node. */
  @Supervised(everyNode = true)
  public static class Waiter {

    @PreDestroy
    void stop() {
      System.out.println("Waiter stops");
    }
  }
}
