package io.supervised.engine.registry.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("proves:state")
class CatchUpGuardTest {

  private final Node reader = new Node();
  private final Node peer = new Node();
  private final GridView stale = new GridView(5, Set.of(reader.address, peer.address));
  private final GridView resolving = new GridView(8, Set.of());
  private final GridView merged = new GridView(9, Set.of(reader.address, peer.address));

  @AfterEach
  void close() {
    reader.guard.close();
    peer.guard.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_readmitted_node_reads_only_once_it_has_the_view_of_the_others(boolean allEvicted) {
    reader.evict();
    if (allEvicted) {
      peer.evict();
    }
    reader.sees(stale, stale, resolving, resolving, merged);
    peer.sees(merged);

    assertThat(reader.read()).isEqualTo(merged);
  }

  @Test
  void a_read_is_repeated_after_the_transfer_if_the_copy_was_emptied_meanwhile() {
    reader.sees(stale, GridView.NONE, GridView.NONE, GridView.NONE, merged);

    assertThat(reader.read()).isEqualTo(merged);
  }

  @Test
  void a_node_that_was_never_evicted_needs_no_common_topology() {
    reader.sees(stale);
    peer.sees(merged);

    assertThat(reader.read()).isEqualTo(stale);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_reads_only_once_a_peer_has_shared_its_restored_copy(boolean evicted) {
    if (evicted) {
      reader.evict();
    }
    reader.sees(merged);
    peer.sees(merged);
    peer.refusals.set(3);

    assertThat(reader.read()).isEqualTo(merged);
    assertThat(peer.refusals).hasNegativeValue();
  }

  @Test
  void a_new_node_reads_only_once_its_peers_have_noticed_the_merge_with_its_partition() {
    reader.sees(merged);
    peer.sees(new GridView(7, Set.of(peer.address)), resolving, merged);

    assertThat(reader.read()).isEqualTo(merged);
    assertThat(peer.view).isEqualTo(merged);
  }

  @Test
  void an_evicted_node_without_quorum_refuses() {
    reader.evict();
    reader.hasQuorum = false;
    reader.sees(stale);

    assertThatThrownBy(reader::read).hasMessageContaining("SUPV02402");
  }

  @Test
  void a_node_has_caught_up_only_after_its_transfer_and_in_the_view_of_the_others() {
    Set<UUID> peers = Set.of(peer.address);
    peer.sees(merged);
    for (GridView behind : List.of(stale, resolving, GridView.NONE)) {
      reader.sees(behind);
      assertThat(reader.guard.hasCaughtUpWith(peers)).as("in %s", behind).isFalse();
    }

    reader.sees(merged);
    assertThat(reader.guard.hasCaughtUpWith(peers)).isTrue();
  }

  private final class Node {

    final UUID address = UUID.randomUUID();
    volatile NodeId incarnation = new NodeId(UUID.randomUUID());
    volatile boolean hasQuorum = true;

    /** The number of requests for which this node still owes entries. */
    final AtomicInteger refusals = new AtomicInteger();

    volatile GridView view = GridView.NONE;
    volatile List<UUID> peers = List.of();
    final CatchUpGuard guard = new CatchUpGuard(
        () -> new CatchUpGuard.Membership(incarnation, hasQuorum, true, peers),
        key -> 0,
        new ReplicaChannel(this::send, "catch-up-test"));

    private boolean send(UUID to, byte[] frame) {
      (to.equals(peer.address) ? peer : reader).guard.receive(address, frame, 0, frame.length);
      return true;
    }

    void evict() {
      incarnation = new NodeId(UUID.randomUUID());
    }

    /** Each query of the guard gets the next view, and the last one stays. */
    void sees(GridView... views) {
      Queue<GridView> coming = new ArrayDeque<>(List.of(views));
      guard.attach(
          () -> {
            view = coming.size() > 1 ? coming.remove() : coming.element();
            return view;
          },
          () -> refusals.getAndDecrement() > 0);
    }

    GridView read() {
      peers = List.of(peer.address);
      return guard.read("key", () -> view);
    }
  }
}
