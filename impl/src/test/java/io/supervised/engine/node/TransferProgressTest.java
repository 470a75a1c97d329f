package io.supervised.engine.node;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.Lamp;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class TransferProgressTest {

  private static final int CHILDREN = 20;
  private static final SupervisedBean LAMP =
      SupervisedBean.of("lamp", Lamp.class, InstanceFactory.of(Lamp::new));

  @Test
  void the_received_entries_can_be_counted_at_any_time_of_a_join() throws Exception {
    try (TestNodes nodes = new TestNodes("transfer-progress-test")) {
      nodes
          .start("a", LAMP)
          .startChildren(IntStream.range(0, CHILDREN)
              .mapToObj(n -> ChildSpec.of(Lamp.class).named("light" + n).build())
              .toList());
      Node joiner = Node.connect(new NodePlan(
          nodes.configuration().named("b"),
          List.of(LAMP),
          SupervisorListener.NONE,
          getClass().getClassLoader(),
          NoReferences.INSTANCE,
          Subscriptions.NONE,
          new CarriedFields()));
      try {
        Cluster cluster = joiner.parts.connections.cluster();
        assertThat(cluster.localEntries()).isZero();

        FutureTask<Void> join = new FutureTask<>(joiner::join, null);
        new Thread(join, "joiner").start();
        await()
            .atMost(SOON)
            .pollInterval(Duration.ofMillis(1))
            .until(() -> cluster.localEntries() >= CHILDREN);
        join.get();
      } finally {
        joiner.leave();
      }
    }
  }
}
