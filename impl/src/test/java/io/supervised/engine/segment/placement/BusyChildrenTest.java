package io.supervised.engine.segment.placement;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.PlannedMove;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.Policies;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Children that are busy when a node joins, on real nodes in one JVM. */
@Tag("proves:fair-join")
@Tag("nodes")
@Tag("gate")
class BusyChildrenTest {

  private static final int CHILDREN = 12;

  /** A stopping child is interrupted immediately. */
  private static final BeanPolicy SHORT_SHUTDOWN = new BeanPolicy(
      BeanPolicy.DEFAULT.restart(),
      TestNodes.THREE_RESTARTS.limit(),
      Optional.of(Duration.ofMillis(1)),
      Set.of(IllegalStateException.class),
      Optional.empty(),
      RebalanceRule.WHEN_IDLE,
      Optional.empty(),
      NodeLabels.NONE);

  private static volatile CountDownLatch end = new CountDownLatch(1);

  private final TestNodes nodes = new TestNodes("busy-children");

  @AfterEach
  void stop_all() {
    end.countDown();
    nodes.close();
  }

  static class Worker {

    String work() {
      try {
        end.await();
        return "done";
      } catch (InterruptedException interrupted) {
        throw new IllegalStateException("interrupted");
      }
    }
  }

  private static SupervisedBean workers(String name, RebalanceRule rule) {
    return BeanBuilder.from(new SupervisedBean(
            name, Worker.class, CHILDREN, false, true, InstanceFactory.of(Worker::new)))
        .withPolicy(Policies.withRebalance(SHORT_SHUTDOWN, rule))
        .build();
  }

  private static Stream<String> names(String bean) {
    return Stream.iterate(0, number -> number + 1).limit(CHILDREN).map(n -> bean + "-" + n);
  }

  private static boolean hasOneOf(ClusterSupervisor node, String bean) {
    return node.localChildren().stream().anyMatch(child -> child.startsWith(bean));
  }

  private static List<CompletableFuture<String>> startJobs(ClusterSupervisor node, String bean) {
    return names(bean)
        .map(name -> node.child(Worker.class, name)
            .within(SOON.multipliedBy(2))
            .callAsync(Worker::work)
            .toCompletableFuture())
        .toList();
  }

  @Test
  void a_join_interrupts_no_call_and_children_move_once_idle() {
    end = new CountDownLatch(1);
    SupervisedBean[] beans = {
      workers("busy", RebalanceRule.WHEN_IDLE),
      workers("idle", RebalanceRule.WHEN_IDLE),
      workers("faithful", RebalanceRule.NEVER)
    };
    ClusterSupervisor a = nodes.start("a", beans);
    await().atMost(SOON).until(() -> a.localChildren().size() == 3 * CHILDREN);
    List<CompletableFuture<String>> jobs = startJobs(a, "busy");
    ClusterSupervisor b = nodes.start("b", beans);
    await().atMost(SOON).until(() -> hasOneOf(b, "idle"));
    await().atMost(SOON).until(() -> movable(a).allMatch(move -> move.startsWith("busy")));
    assertThat(a.localChildren()).containsAll(names("busy").toList());
    assertThat(jobs).noneMatch(CompletableFuture::isDone);
    assertThat(movable(a).map(name -> a.explain(name).why()))
        .isNotEmpty()
        .allMatch(why -> why.endsWith("idle"));
    end.countDown();
    assertThat(jobs).allSatisfy(job -> assertThat(job).succeedsWithin(SOON).isEqualTo("done"));
    await().atMost(SOON).until(() -> hasOneOf(b, "busy") && movable(a).findAny().isEmpty());
    assertThat(a.localChildren()).containsAll(names("faithful").toList());
  }

  private static Stream<String> movable(ClusterSupervisor asked) {
    return asked.planRebalance().stream().map(PlannedMove::child);
  }

  @Test
  void a_drain_waits_for_a_busy_child_no_longer_than_its_shutdown_timeout() {
    end = new CountDownLatch(1);
    SupervisedBean bean = workers("faithful", RebalanceRule.NEVER);
    ClusterSupervisor a = nodes.start("a", bean);
    ClusterSupervisor b = nodes.start("b", bean);
    await().atMost(SOON).until(() -> a.localChildren().size() == CHILDREN);
    startJobs(a, "faithful");
    a.drain().toCompletableFuture().join();
    await().atMost(SOON).until(() -> b.localChildren().size() == CHILDREN);
  }
}
