package io.supervised.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ForkLock;
import io.supervised.engine.testing.TestNodes;
import io.supervised.launcher.Launcher;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
@Tag("processes")
class ShutdownLogTest {

  @Test
  void a_node_that_stops_in_a_shutdown_hook_logs_its_departure() {
    Launcher.Result node =
        Launcher.quickJvm(ShutdownLogTest.class).options("-Xmx128m").run();
    assertThat(node.output()).containsOnlyOnce("SUPV00002");
  }

  /** Stops a node after the shutdown hook of {@code java.util.logging} has removed the handlers. */
  public static void main(String[] arguments) {
    ClusterSupervisor node = new TestNodes("shutdown-log-test").start("north");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      await()
          .dontCatchUncaughtExceptions()
          .until(() -> Logger.getLogger("").getHandlers().length == 0);
      node.close();
    }));
    System.exit(0);
  }
}
