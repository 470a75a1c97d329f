package io.supervised.engine.cluster.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.junit.jupiter.api.Test;

class MergeOrderTest {

  private final Address self = org.jgroups.util.UUID.randomUUID();
  private final Address second = org.jgroups.util.UUID.randomUUID();
  private final Address third = org.jgroups.util.UUID.randomUUID();
  private final Address fourth = org.jgroups.util.UUID.randomUUID();

  private MergeOrder knowing(Address... holders) {
    Set<UUID> ids = Stream.of(holders).map(ForkedFrames::uuid).collect(Collectors.toSet());
    return new MergeOrder(() -> ForkedFrames.uuid(self), () -> ids);
  }

  @Test
  void a_node_without_data_lets_those_lead_whom_it_meets() {
    assertThat(knowing().getNewMembership(List.of(List.of(self, second), List.of(third))))
        .containsExactly(third, self, second);
  }

  @Test
  void whoever_has_the_data_leads_before_those_who_are_just_starting() {
    assertThat(knowing(self, third)
            .getNewMembership(List.of(List.of(second, fourth), List.of(third, self))))
        .containsExactly(third, self, second, fourth);
  }

  @Test
  void the_leader_stays_where_all_parts_have_the_same() {
    assertThat(knowing()
            .getNewMembership(List.of(List.of(self, second, third), List.of(self, second))))
        .containsExactly(self, second, third);
  }
}
