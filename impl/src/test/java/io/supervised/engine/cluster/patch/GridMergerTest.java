package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.Event;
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
import org.jgroups.util.Util;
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
    Map<Address, View> ready = readyAt(Map.of(ann, anns, cleo, bobs), 0, 6, 11);
    assertThat(ready).containsOnlyKeys(ann, cleo);
    assertThat(ready.get(cleo).getCreator()).isEqualTo(cleo);
    assertThat(ready.get(cleo).getMembers()).containsExactly(cleo);
  }

  @Test
  void the_wait_restarts_if_the_coordinator_has_responded_in_between() {
    readyAt(Map.of(ann, anns, cleo, bobs), 0);
    readyAt(Map.of(ann, anns, bob, bobs), 6);
    assertThat(readyAt(Map.of(ann, anns, cleo, bobs), 11)).containsOnlyKeys(ann);
  }

  @Test
  void the_wait_restarts_in_a_new_view_of_the_same_coordinator() {
    readyAt(Map.of(ann, anns, cleo, bobs), 0, 6);
    assertThat(readyAt(Map.of(ann, anns, cleo, View.create(bob, 8, bob, cleo)), 11))
        .containsOnlyKeys(ann);
  }

  @Test
  void the_wait_restarts_after_a_long_time_without_a_query() {
    assertThat(readyAt(Map.of(ann, anns, cleo, bobs), 0, 60)).containsOnlyKeys(ann);
  }

  @Test
  void a_member_that_has_missed_the_removal_of_its_coordinator_waits_only_briefly() {
    Map<Address, View> views =
        Map.of(ann, View.create(ann, 7, ann, cleo), cleo, View.create(bob, 6, bob, ann, cleo));
    assertThat(readyAt(views, 0, 1)).containsOnlyKeys(ann);
    assertThat(readyAt(views, 2)).containsOnlyKeys(ann, cleo);
  }

  @Test
  void a_later_view_separates_no_member_if_it_is_unrelated_or_keeps_the_coordinator() {
    assertThat(readyAt(Map.of(ann, View.create(ann, 7, ann), cleo, bobs), 0, 2))
        .containsOnlyKeys(ann);
    assertThat(readyAt(Map.of(ann, View.create(bob, 7, bob, cleo, ann), cleo, bobs), 3, 5))
        .isEmpty();
  }

  @Test
  void the_return_of_an_excluded_node_does_not_drop_a_slow_coordinator() throws Exception {
    try (JChannel coordinator = channel(1).name("coordinator").connect("slow");
        JChannel member = channel(2).name("member").connect("slow");
        JChannel excluded = channel(3).name("excluded").connect("slow")) {
      excludeThird(coordinator, member);

      mergeAfterTwoSeconds(member, excluded);
      assertThat(member.getViewAsString()).isEqualTo(coordinator.getViewAsString());

      mergeAfterTwoSeconds(coordinator, member, excluded);
      awaitCommonView(coordinator, member, excluded);
    }
  }

  @Test
  void an_excluded_node_returns_once_a_dead_coordinator_is_removed() throws Exception {
    try (JChannel coordinator = channel(1).connect("dead");
        JChannel member = channel(2).connect("dead");
        JChannel excluded = channel(3).connect("dead")) {
      excludeThird(coordinator, member);
      Event conviction = new Event(Event.SUSPECT, List.of(coordinator.getAddress()));
      Util.shutdown(coordinator);
      membership(member).up(conviction);
      awaitCommonView(member);

      mergeAfterTwoSeconds(member, excluded);

      awaitCommonView(member, excluded);
    }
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

      awaitEndOfMerge(leading);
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

  /** Reports the same views at each of these times, and returns the last result. */
  private Map<Address, View> readyAt(Map<Address, View> views, int... seconds) {
    Map<Address, View> ready = Map.of();
    for (int second : seconds) {
      ready = merger.ready(views, second * SECOND);
    }
    return ready;
  }

  /** Two of three nodes install a view without the third, which does not notice. */
  private static void excludeThird(JChannel coordinator, JChannel member) {
    await().atMost(SOON).until(() -> member.getView().size() == 3);
    View both =
        View.create(coordinator.getAddress(), 3, coordinator.getAddress(), member.getAddress());
    membership(coordinator).installView(both);
    membership(member).installView(both);
  }

  /** Attempts a merge as if only these nodes had reported their views for two seconds. The first one leads it. */
  private static void mergeAfterTwoSeconds(JChannel... responding) {
    Map<Address, View> views =
        Stream.of(responding).collect(Collectors.toMap(JChannel::getAddress, JChannel::getView));
    GridMerger leading = (GridMerger) membership(responding[0]).getMerger();
    leading.ready(views, System.nanoTime() - 2 * SECOND);
    leading.merge(views);
    awaitEndOfMerge(leading);
  }

  private static void awaitEndOfMerge(Merger leading) {
    await().atMost(SOON).until(() -> !leading.isMergeTaskRunning() && !leading.isMergeInProgress());
  }

  private static void awaitCommonView(JChannel... nodes) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(nodes).allSatisfy(node -> {
          assertThat(node.getView().getViewId()).isEqualTo(nodes[0].getView().getViewId());
          assertThat(node.getView().getMembers()).hasSameSizeAs(nodes);
        }));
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
