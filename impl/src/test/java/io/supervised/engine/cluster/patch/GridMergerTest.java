package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.Merger;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.util.MergeId;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

/** Merges of data grid partitions that have discovered each other. */
class GridMergerTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final Address ann = UUID.randomUUID();
  private final Address bob = UUID.randomUUID();
  private final Address cleo = UUID.randomUUID();
  private final View anns = new View(ann, 4, List.of(ann));
  private final View bobs = new View(bob, 6, List.of(bob, cleo));
  private final GridMerger merger = new GridMerger(new GridMembership());

  @Test
  void partitions_merge_immediately_if_their_coordinators_respond() {
    Map<Address, View> views = Map.of(ann, anns, bob, bobs, cleo, bobs);
    assertThat(merger.ready(views, 0)).isEqualTo(views);
  }

  @Test
  void a_partition_waits_for_an_unresponsive_coordinator() {
    assertThat(merger.ready(Map.of(ann, anns, cleo, bobs), 0)).containsOnlyKeys(ann);
    assertThat(merger.ready(Map.of(ann, anns, cleo, bobs), SECOND)).containsOnlyKeys(ann);
  }

  @Test
  void members_merge_without_a_coordinator_that_stays_unresponsive() {
    merger.ready(Map.of(ann, anns, cleo, bobs), 0);
    Map<Address, View> ready = merger.ready(Map.of(ann, anns, cleo, bobs), 4 * SECOND);
    assertThat(ready).containsOnlyKeys(ann, cleo);
    assertThat(ready.get(cleo).getCreator()).isEqualTo(cleo);
    assertThat(ready.get(cleo).getMembers()).containsExactly(cleo);
  }

  @Test
  void the_wait_restarts_if_the_coordinator_has_responded_in_between() {
    merger.ready(Map.of(ann, anns, cleo, bobs), 0);
    merger.ready(Map.of(ann, anns, bob, bobs), 2 * SECOND);
    assertThat(merger.ready(Map.of(ann, anns, cleo, bobs), 4 * SECOND)).containsOnlyKeys(ann);
  }

  @Test
  void a_node_in_another_merge_is_neither_awaited_nor_dropped() throws Exception {
    try (JChannel leader = channel(1);
        JChannel busy = channel(2)) {
      leader.connect("merger-test");
      busy.connect("merger-test");
      membership(busy).getMerger().setMergeId(null, MergeId.create(busy.getAddress()));
      View before = leader.getView();
      Merger leading = membership(leader).getMerger();
      leading.merge(Map.of(leader.getAddress(), before, busy.getAddress(), alone(busy)));

      await()
          .atMost(SOON)
          .until(() -> !leading.isMergeTaskRunning() && !leading.isMergeInProgress());
      assertThat(leading.getMergeIdHistory()).contains(leader.getAddress().toString());
      assertThat(leader.getView().getViewId()).isEqualTo(before.getViewId());
      membership(busy).cancelMerge();
    }
  }

  @Test
  void a_merge_request_that_arrives_after_its_cancellation_is_ignored() {
    MergeId merge = MergeId.create(ann);

    merger.handleMergeCancelled(merge);

    assertThat(merger.setMergeId(null, merge)).isFalse();
  }

  private static JChannel channel(long address) throws Exception {
    return new JChannel(
            new SHARED_LOOPBACK(),
            new SHARED_LOOPBACK_PING(),
            new NAKACK2(),
            new UNICAST3(),
            new GridMembership().setMergeTimeout(Duration.ofHours(1).toMillis()))
        .addAddressGenerator(() -> new UUID(1, address));
  }

  private static GMS membership(JChannel channel) {
    return channel.getProtocolStack().findProtocol(GMS.class);
  }

  private static View alone(JChannel channel) {
    return new View(channel.getAddress(), 7, List.of(channel.getAddress()));
  }
}
