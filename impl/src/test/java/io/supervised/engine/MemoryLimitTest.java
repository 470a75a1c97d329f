package io.supervised.engine;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ActivationFailedException;
import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.OverloadedException;
import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.event.SupervisorListener;
import io.supervised.engine.options.Configuration;
import io.supervised.engine.peer.LocalDiscovery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A node without a store and with 96 MB of heap, beside a large one. */
@ResourceLock(value = Forks.LOCK, mode = ResourceAccessMode.READ)
@Tag("processes")
class MemoryLimitTest {

  @TempDir
  private Path folder;

  static class Ballast {

    private final List<byte[]> held = new ArrayList<>();

    /** Fills the old generation of the serial collector, which is two thirds of the heap. */
    void fill() {
      Runtime runtime = Runtime.getRuntime();
      System.gc();
      long missing = runtime.maxMemory() * 7 / 10 - (runtime.totalMemory() - runtime.freeMemory());
      for (; missing > 0; missing -= 10_000) {
        held.add(new byte[10_000]);
      }
      System.gc();
    }

    int release() {
      int size = held.size();
      held.clear();
      return size;
    }
  }

  @Test
  void all_nodes_refuse_new_children_until_it_has_room_again() throws IOException {
    int port = TestPorts.draw();
    try (ClusterSupervisor large = start("large", port)) {
      Process small = new ProcessBuilder(
              ProcessHandle.current().info().command().orElse("java"),
              "-Xmx96m",
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              "-cp",
              System.getProperty("java.class.path"),
              MemoryLimitTest.class.getName(),
              Integer.toString(port))
          .redirectErrorStream(true)
          .redirectOutput(folder.resolve("small.log").toFile())
          .start();
      try {
        await().atMost(Patience.START).until(() -> large.nodes().size() == 2);
        Child<Ballast> ballast = large.startChild(
            ChildSpec.of(Ballast.class).named("ballast").onlyOn("small").build());
        ballast.run(Ballast::fill);

        await().atMost(SOON).untilAsserted(() -> {
          assertThatThrownBy(() -> large.startChild(ChildSpec.of(Ballast.class)
                  .named("new-" + UUID.randomUUID())
                  .onlyOn("large")
                  .build()))
              .isInstanceOf(OverloadedException.class)
              .hasMessageContainingAll("SUPV03330", "small");
          assertThatThrownBy(() -> StoredCounter.add(large, "c-" + UUID.randomUUID(), 1))
              .isInstanceOf(ActivationFailedException.class)
              .hasMessageContaining("SUPV03330");
        });

        int released = ballast.call(Ballast::release);
        assertThat(released).isPositive();
        await()
            .atMost(Duration.ofMinutes(2))
            .ignoreException(ActivationFailedException.class)
            .until(() -> StoredCounter.add(large, "c-last", 1) == 1);
      } finally {
        small.destroyForcibly();
      }
    }
  }

  private static ClusterSupervisor start(String name, int port) {
    ClusterOptions options = new ClusterOptions(
        "memory-limit-test", new LocalDiscovery(port, TestPorts.NODES), 8, false, Patience.START);
    ClusterSupervisor node = new ClusterSupervisor(
        Configuration.defaults().in(options).with(Patience.PATIENT).named(name),
        List.of(
            new SupervisedBean(
                "ballast", Ballast.class, 0, false, false, InstanceFactory.of(Ballast::new)),
            StoredCounter.bean(Durability.EACH_CALL)),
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
