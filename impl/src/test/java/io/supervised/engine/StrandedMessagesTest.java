package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.node.RegistryInspector;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.Version;
import io.supervised.engine.testing.TestNodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class StrandedMessagesTest {

  static class Meter {}

  /** The second node lacks the bean, so that the test decides what the registry has of its child. */
  @Test
  void the_outbox_of_a_departed_node_is_reported_although_the_entry_of_its_child_never_arrived() {
    try (TestNodes nodes = new TestNodes("stranded-test")) {
      ClusterSupervisor staying = nodes.start(
          "a",
          new SupervisedBean("meter", Meter.class, 1, true, true, InstanceFactory.of(Meter::new)));
      ClusterSupervisor leaving = nodes.start("b");
      ChildRegistry registry = RegistryInspector.registry(staying.slot.current().orElseThrow());
      Snapshot outbox =
          LedgerSection.replace(Snapshot.NONE, WireOutput.encode(new PendingWork(0, 0, 2)::write));
      Version written = TestEntries.written(0, 1);
      registry.put(
          RegistryKey.stateOf("meter@b"),
          new ChildEntry(
              new DesiredState.SavedState(DesiredState.NO_OPERATION, outbox),
              written,
              written,
              null));
      await()
          .atMost(SOON)
          .until(() -> registry.readState("meter@b", Consistency.ACKNOWLEDGED).isPresent());

      leaving.close();

      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(staying.problems().all())
              .anySatisfy(
                  problem -> assertThat(problem.message()).contains("SUPV04303", "'meter@b'")));
    }
  }
}
