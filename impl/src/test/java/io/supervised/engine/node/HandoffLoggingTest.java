package io.supervised.engine.node;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.Lamp;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One log line summarizes each change to the children of a node, on real nodes in one JVM. */
@Tag("nodes")
class HandoffLoggingTest {

  private static final String GAINED = "SUPV00064";
  private static final String LOST = "SUPV00065";
  private static final SupervisedBean LAMPS = BeanBuilder.from(
          SupervisedBean.of("lamp", Lamp.class, InstanceFactory.of(Lamp::new)))
      .withInstances(40)
      .build();

  private final LogCapture log = new LogCapture();
  private final TestNodes nodes = new TestNodes("handover-log");

  @AfterEach
  void stop_all() {
    nodes.close();
    log.close();
  }

  private void awaitLogged(String id, String start, String reason) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(log.with(id))
            .anySatisfy(line ->
                assertThat(line).startsWith("INFO " + id + ": Node " + start).contains(reason)));
  }

  @Test
  void a_start_a_join_a_leave_and_a_crash_are_logged() {
    ClusterSupervisor a = nodes.start("a", LAMPS);
    awaitLogged(GAINED, "'a' runs more children: 40 with no previous owner", "");
    ClusterSupervisor b = nodes.start("b", LAMPS);
    awaitLogged(GAINED, "'b' runs ", " from node 'a', for rebalancing");
    awaitLogged(LOST, "'a' runs ", " now on node 'b', for rebalancing");
    assertThat(log.with(GAINED, LOST)).hasSize(3);
    a.close();
    awaitLogged(GAINED, "'b' runs ", " from node 'a', which is drained or leaving");
    awaitLogged(LOST, "'a' runs ", " now on node 'b', since it is drained or leaving");
    nodes.start("c", LAMPS);
    awaitLogged(GAINED, "'c' runs ", " from node 'b', for rebalancing");
    FaultInjection.crash(b);
    awaitLogged(GAINED, "'c' runs ", " from node 'b', which failed or was evicted");
  }
}
