package io.supervised.engine.cluster.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.replica.RejoinRule.Verdict;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.junit.jupiter.api.Test;

class MergeCoordinatorPolicyTest {

  private final Address self = org.jgroups.util.UUID.randomUUID();
  private final Address second = org.jgroups.util.UUID.randomUUID();
  private final Address third = org.jgroups.util.UUID.randomUUID();
  private final Address fourth = org.jgroups.util.UUID.randomUUID();

  private Verdict verdict = Verdict.MERGE_ALL;

  private MergeCoordinatorPolicy policyWithHolders(Address... holders) {
    return new MergeCoordinatorPolicy(
        () -> ForkedFrameChannel.uuid(self), () -> ids(holders), () -> verdict);
  }

  private static Set<UUID> ids(Address... nodes) {
    return Stream.of(nodes).map(ForkedFrameChannel::uuid).collect(Collectors.toSet());
  }

  @Test
  void an_evicted_node_selects_a_coordinator_that_it_knows_from_the_other_partition() {
    verdict = new Verdict(false, Set.of(), ids(self, third), Set.of());

    assertThat(policyWithHolders(self)
            .getNewMembership(List.of(List.of(self), List.of(second, third))))
        .containsExactly(third, self, second);
  }

  @Test
  void the_partition_that_has_continued_coordinates_even_if_it_is_the_smaller_one() {
    verdict = new Verdict(true, ids(second, third), ids(self, second, third), ids(second, third));

    assertThat(policyWithHolders(self)
            .getNewMembership(List.of(List.of(second, third), List.of(self))))
        .containsExactly(self, second, third);
  }

  @Test
  void a_node_without_data_selects_the_coordinator_from_the_other_partition() {
    assertThat(policyWithHolders().getNewMembership(List.of(List.of(self, second), List.of(third))))
        .containsExactly(third, self, second);
  }

  @Test
  void nodes_with_data_precede_starting_nodes() {
    assertThat(policyWithHolders(self, third)
            .getNewMembership(List.of(List.of(second, fourth), List.of(third, self))))
        .containsExactly(third, self, second, fourth);
  }

  @Test
  void the_coordinator_stays_if_all_partitions_share_it() {
    assertThat(policyWithHolders()
            .getNewMembership(List.of(List.of(self, second, third), List.of(self, second))))
        .containsExactly(self, second, third);
  }
}
