package io.supervised.engine.segment.placement;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.TestNodes;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two releases of an application in one cluster: each node runs what it has, on real nodes in one JVM. */
@Tag("proves:other-beans")
@Tag("nodes")
class MixedDeploymentTest {

  /** Enough for some to hash to either node. */
  private static final int CHILDREN = 12;

  private static final SupervisedBean OLD = bean("old", Old.class, Old::new);
  private static final SupervisedBean NEXT = bean("next", Next.class, Next::new);
  private static final SupervisedBean BOTH = bean("both", Both.class, Both::new);

  private final TestNodes nodes = new TestNodes("other-beans-test");

  public static class Old {}

  public static class Next {}

  public static class Both {}

  private static SupervisedBean bean(String name, Class<?> type, Supplier<?> constructor) {
    return BeanBuilder.from(SupervisedBean.of(name, type, InstanceFactory.of(constructor)))
        .withInstances(CHILDREN)
        .build();
  }

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  private static List<String> childrenOf(String bean) {
    return IntStream.range(0, CHILDREN).mapToObj(number -> bean + "-" + number).toList();
  }

  private static void allRunOn(Supervisor asked, String bean, String node) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(childrenOf(bean))
            .allSatisfy(
                child -> assertThat(asked.whereIs(child)).map(ClusterNode::name).contains(node)));
  }

  @Test
  @Tag("gate")
  void each_child_runs_where_its_bean_is_and_comes_back_with_it() {
    ClusterSupervisor a = nodes.start("a", OLD, BOTH);
    allRunOn(a, "old", "a");

    ClusterSupervisor b = nodes.start("b", NEXT, BOTH);

    allRunOn(a, "old", "a");
    allRunOn(a, "next", "b");
    allRunOn(b, "next", "b");

    a.close();

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(b.children()).extracting(ChildInfo::bean).doesNotContain("old"));
    ClusterSupervisor c = nodes.start("c", OLD, BOTH);
    allRunOn(b, "old", "c");
    allRunOn(c, "next", "b");
  }

  @Test
  void no_timer_waits_for_the_database_while_the_beans_differ() throws SQLException {
    Set<String> readers = ConcurrentHashMap.newKeySet();
    try (TestDatabase database = new TestDatabase();
        TestNodes stored = nodes) {
      DataSource source =
          Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
            if (operation.getName().equals("executeQuery")) {
              readers.addAll(threadsThatReadTheArchive());
            }
            return real.proceed();
          });
      ClusterOptions plain = stored.options();
      ClusterOptions options = plain.with(
          DatabaseStore.in(() -> source, plain.name(), plain.segments(), Clock.systemUTC(), true)
              .with(new FailurePolicy(true, SOON)));
      stored.start(TestNodes.configuration(options).named("a"), OLD);

      allRunOn(stored.start(TestNodes.configuration(options).named("b"), NEXT), "next", "b");

      assertThat(readers).isNotEmpty().noneMatch(thread -> thread.contains("timer"));
    }
  }

  private static List<String> threadsThatReadTheArchive() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> Arrays.stream(thread.getValue())
            .anyMatch(frame -> frame.getClassName().equals(ArchiveReader.class.getName())))
        .map(thread -> thread.getKey().getName())
        .toList();
  }

  @Test
  void a_child_whose_bean_no_member_has_reports_that_and_can_be_terminated() {
    ClusterSupervisor a = nodes.start("a", OLD, BOTH);
    a.startChild(ChildSpec.of(Old.class).named("mine").build());
    ClusterSupervisor b = nodes.start("b", NEXT, BOTH);
    await().atMost(SOON).until(() -> a.whereIs("mine").isPresent());
    a.close();

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(b.find("mine")).hasValueSatisfying(mine -> {
          assertThat(mine.state()).isEqualTo(ChildState.MOVING);
          assertThat(mine.reason()).hasValueSatisfying(why -> assertThat(why).contains("'old'"));
        }));
    assertThat(b.terminateChild("mine")).isTrue();
    assertThat(b.find("mine")).isEmpty();
  }

  @Test
  void a_child_is_not_moved_to_a_node_without_its_bean() {
    ClusterSupervisor a = nodes.start("a", OLD, BOTH);
    nodes.start("b", NEXT, BOTH);
    await().atMost(SOON).until(() -> a.nodes().size() == 2);

    assertThatThrownBy(() -> a.move("old-1", "b")).hasMessageContaining("no bean 'old'");
  }
}
