package io.supervised.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.MergeView;
import org.jgroups.View;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.ProtocolStack;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class MergeWaitsTest {

  private static final int SENT = 2_000_000;

  @Test
  void a_returning_node_waits_neither_for_lost_credits_nor_for_acknowledgements() throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(2);
    try (TestGrid staying = new TestGrid(endpoints.get(0), endpoints, false);
        TestGrid returning = new TestGrid(endpoints.get(1), endpoints, false)) {
      GridPartitions.awaitCommonTopology(List.of(staying, returning));
      returning.channel().openFrames("", frames -> (from, bytes, offset, length) -> {});
      ProtocolStack stack = GridPartitions.stack(returning);
      GMS membership = stack.findProtocol(GMS.class);
      UFC flow = stack.findProtocol(UFC.class);
      Address other = staying.channel().raw().getAddress();
      long usual = membership.getViewAckCollectionTimeout();
      GridPartitions.silence(stack);
      flow.down(new BytesMessage(other, new byte[SENT]));
      assertThat(flow.getSenderCreditsFor(other)).isLessThanOrEqualTo(flow.getMaxCredits() - SENT);

      membership.installView(new MergeView(
          other,
          10,
          List.of(other, membership.getAddress()),
          List.of(View.create(other, 9, other))));

      assertThat(flow.getSenderCreditsFor(other)).isGreaterThan(flow.getMaxCredits() - SENT);
      assertThat(membership.getViewAckCollectionTimeout()).isOne();
      GridPartitions.isolate(returning);
      assertThat(membership.getViewAckCollectionTimeout()).isEqualTo(usual);
      GridPartitions.isolate(staying);
    }
  }
}
