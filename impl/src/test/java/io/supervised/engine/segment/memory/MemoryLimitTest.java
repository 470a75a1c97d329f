package io.supervised.engine.segment.memory;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ActivationFailedException;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.OverloadedException;
import io.supervised.Stateful;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.ForkLock;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A node without a store and with 96 MB of heap, beside a large one. */
@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
@Tag("processes")
@Tag("proves:heap")
class MemoryLimitTest {

  @TempDir
  private Path folder;

  static class Ballast implements Stateful<byte[]> {

    private byte[] held = {};

    void fill() {
      held = new byte[100_000];
      new Random(1).nextBytes(held);
    }

    @Override
    public byte[] snapshot() {
      return held;
    }

    @Override
    public void restore(byte[] saved) {
      held = saved;
    }
  }

  @Test
  void all_nodes_refuse_new_children_while_replicas_fill_the_heap_of_one() throws IOException {
    int port = TestPorts.draw();
    try (ClusterSupervisor large = start("large", port)) {
      LaunchedProcess small = Launcher.quickJvm(MemoryLimitTest.class, port)
          .options("-Xmx96m", "-XX:+ExitOnOutOfMemoryError")
          .log(folder.resolve("small.log"))
          .start();
      try {
        await().atMost(TestTimeouts.START).until(() -> large.nodes().size() == 2);
        List<String> started = new ArrayList<>();
        assertThatThrownBy(() -> {
              while (started.size() < 1_000) {
                String name = "ballast-" + started.size();
                large
                    .startChild(
                        ChildSpec.of(Ballast.class).named(name).onlyOn("large").build())
                    .within(SOON)
                    .run(Ballast::fill);
                started.add(name);
              }
            })
            .isInstanceOf(OverloadedException.class)
            .hasMessageContainingAll("SUPV03330", "small");
        assertThatThrownBy(() -> StoredCounter.add(large, "c-first", 1))
            .isInstanceOf(ActivationFailedException.class)
            .hasMessageContaining("SUPV03330");

        started.subList(0, started.size() / 2).forEach(large::terminateChild);
        await()
            .atMost(SOON)
            .ignoreException(ActivationFailedException.class)
            .until(() -> StoredCounter.add(large, "c-last", 1) == 1);
        assertThat(small.isAlive()).isTrue();
      } finally {
        small.kill();
      }
    }
  }

  private static ClusterSupervisor start(String name, int port) {
    ClusterOptions options = new ClusterOptions(
        "memory-limit-test",
        new LocalDiscovery(port, TestPorts.NODES),
        8,
        false,
        TestTimeouts.START);
    ClusterSupervisor node = new ClusterSupervisor(
        TestNodes.configuration(options).named(name),
        List.of(
            BeanBuilder.from(new SupervisedBean(
                    "ballast", Ballast.class, 0, false, false, InstanceFactory.of(Ballast::new)))
                .withState(StateRules.of(
                        Ballast.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
                    .orElseThrow())
                .build(),
            StoredCounter.bean(Durability.EACH_CALL)),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        MemoryLimitTest.class.getClassLoader());
    node.start();
    return node;
  }

  /** Runs the small node until the test's JVM closes its input. */
  public static void main(String[] arguments) throws IOException {
    start("small", Integer.parseInt(arguments[0]));
    Runtime.getRuntime().halt(System.in.read());
  }
}
