package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.LONG_DEADLINE;
import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the kernel in a JVM whose class path lacks the areas above it. */
@Tag("nodes")
class KernelTest {

  private static final List<String> ABSENT_AREAS = List.of("jdbc", "feature", "admin");
  private static final String CHILD = "counter";

  public static class Counter {
    @Keep
    int count;

    public int increment() {
      return ++count;
    }
  }

  @Test
  void a_bean_fails_over_with_its_state_without_jdbc_features_and_admin(@TempDir Path kernel)
      throws Exception {
    Path engine =
        Path.of(Node.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    copyKernel(engine, kernel);
    String classPath =
        System.getProperty("java.class.path").replace(engine.toString(), kernel.toString());

    Launcher.Result result =
        Launcher.jvm(Failover.class, TestPorts.draw()).classPath(classPath).run();

    assertThat(result.exitCode()).as(result.output()).isZero();
    // A background task that misses a class would only log it.
    assertThat(result.output()).doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
  }

  private static void copyKernel(Path engine, Path kernel) throws IOException {
    Path areas = engine.resolve("io/supervised/engine");
    try (Stream<Path> files = Files.walk(engine)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (ABSENT_AREAS.stream().map(areas::resolve).noneMatch(file::startsWith)) {
          Path copy = kernel.resolve(engine.relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      }
    }
  }

  /** The program of that JVM. */
  static final class Failover {

    public static void main(String[] arguments) {
      Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
      });
      for (String area : ABSENT_AREAS) {
        assertThatThrownBy(() -> Class.forName("io.supervised.engine." + area + ".package-info"))
            .isInstanceOf(ClassNotFoundException.class);
      }
      int port = Integer.parseInt(arguments[0]);
      List<Node> nodes = Stream.of("a", "b", "c").map(name -> join(name, port)).toList();
      await().atMost(SOON).until(() -> nodes.stream().allMatch(Failover::isSettled));
      Node holder = nodes.stream().filter(Failover::runsCounter).findFirst().orElseThrow();
      List<Node> others = nodes.stream().filter(node -> node != holder).toList();
      assertThat(counter(others.get(0)).increment()).isEqualTo(1);

      holder.crash();

      await().atMost(SOON).until(() -> others.stream().anyMatch(Failover::runsCounter));
      assertThat(counter(others.get(0)).increment()).isEqualTo(2);
      assertThat(counter(others.get(1)).increment()).isEqualTo(3);
      others.forEach(Node::leave);
      Runtime.getRuntime().halt(0);
    }

    private static Node join(String name, int port) {
      ClusterOptions cluster =
          new ClusterOptions("kernel", new LocalDiscovery(port, TestPorts.NODES), 64, false, START);
      SupervisedBean bean = BeanBuilder.from(new SupervisedBean(
              CHILD, Counter.class, 1, false, true, InstanceFactory.of(Counter::new)))
          .withState(
              StateRules.of(Counter.class, Durability.EACH_CALL, Duration.ofHours(1), 0, List.of())
                  .orElseThrow())
          .build();
      Node node = Node.connect(new NodePlan(
          Configuration.defaults()
              .in(cluster)
              .with(LONG_DEADLINE)
              .with(LONG_LEASE)
              .named(name),
          List.of(bean),
          SupervisorListener.NONE,
          Failover.class.getClassLoader(),
          NoReferences.INSTANCE,
          Subscriptions.NONE,
          new CarriedFields()));
      node.join();
      return node;
    }

    private static boolean isSettled(Node node) {
      Optional<?> where = node.directory().whereIs(CHILD);
      return node.directory().nodes().size() == 3
          && node.planner().isBalanced()
          && where.isPresent()
          && where.equals(node.directory().nodeFor(CHILD));
    }

    private static boolean runsCounter(Node node) {
      return node.directory().localChildren().contains(CHILD);
    }

    private static Counter counter(Node node) {
      return new ChildReference<>(StubClass.of(Counter.class), CHILD, node::calls).proxy();
    }
  }
}
