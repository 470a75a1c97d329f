package io.supervised.engine;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.SupervisedBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The log says in one line what each change means for the children of a node; on real nodes in one JVM. */
@Tag("nodes")
class HandoverLogTest {

  private static final String COME = "SUPV00064";
  private static final String GONE = "SUPV00065";
  private static final SupervisedBean LAMPS =
      SupervisedBean.of("lamp", Lamp.class, InstanceFactory.of(Lamp::new)).times(40);

  private final LogBook log = new LogBook();
  private final TestNodes nodes = new TestNodes("handover-log");

  @AfterEach
  void stop_all() {
    nodes.close();
    log.close();
  }

  private void says(String id, String start, String reason) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(log.with(id))
            .anySatisfy(line ->
                assertThat(line).startsWith("INFO " + id + ": Node " + start).contains(reason)));
  }

  @Test
  void of_a_start_a_join_a_leave_and_a_death() {
    ClusterSupervisor a = nodes.start("a", LAMPS);
    says(COME, "'a' runs more children: 40 with no previous owner", "");
    ClusterSupervisor b = nodes.start("b", LAMPS);
    says(COME, "'b' runs ", " from node 'a', for rebalancing");
    says(GONE, "'a' runs ", " now on node 'b', for rebalancing");
    assertThat(log.with(COME, GONE)).hasSize(3);
    a.close();
    says(COME, "'b' runs ", " from node 'a', which is drained or leaving");
    says(GONE, "'a' runs ", " now on node 'b', since it is drained or leaving");
    nodes.start("c", LAMPS);
    says(COME, "'c' runs ", " from node 'b', for rebalancing");
    FaultInjection.crash(b);
    says(COME, "'c' runs ", " from node 'b', which failed or was evicted");
  }
}
