package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.InSyncTable.Row;
import io.supervised.engine.core.replica.InSyncTable.Status;
import io.supervised.engine.core.replica.ReplicaState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:replicas")
class ReplicaSimulationTest {

  @Test
  void partitioned_state_is_never_served_stale_and_returns_with_its_replicas() {
    assertThat(ReplicaWorld.firstViolation(0, Long.getLong("replica.schedules", 1_000)))
        .isEmpty();
  }

  @Test
  void an_owner_reads_without_a_round_and_writes_while_it_reaches_the_listed_replicas() {
    SimulatedReplica node = new SimulatedReplica(1);
    SimulatedReplica other = new SimulatedReplica(2);
    NodeId self = node.incarnation;
    Set<UUID> both = Set.of(node.address, other.address);
    Row row = new Row(Status.AVAILABLE, Set.of(node.state.id(), other.state.id()));
    InSyncTable table = new InSyncTable(1, new GridView(5, both), List.of(row));
    ReplicaState state = new ReplicaState(node.state.id(), 1, self, table, table, Map.of());
    GridView alone = new GridView(5, Set.of(node.address));

    assertThat(state.hasCurrentCopy(0, alone, self)).isTrue();
    assertThat(state.hasCurrentCopy(0, alone, self.next())).isFalse();
    assertThat(state.keepsOwners(0, alone, self, both)).isFalse();
    assertThat(state.keepsOwners(0, new GridView(6, both), self, both)).isTrue();
    assertThat(state.keepsOwners(0, new GridView(4, both), self, both)).isFalse();
  }
}
