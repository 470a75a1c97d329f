package io.supervised.engine.cluster.patch;

import static io.supervised.engine.cluster.GridPartitions.awaitCommonTopology;
import static io.supervised.engine.cluster.GridPartitions.heal;
import static io.supervised.engine.cluster.GridPartitions.isolate;
import static io.supervised.engine.cluster.GridPartitions.split;
import static io.supervised.engine.cluster.GridPartitions.stack;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.supervised.engine.cluster.Grid;
import io.supervised.engine.cluster.TestGrid;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.TestFrames;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TP;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.Tuple;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two partitions of a data grid write independently and then merge. */
@Tag("nodes")
class SplitDetectorTest {

  private static final long NEVER = Duration.ofHours(1).toMillis();

  private final List<NodePorts> endpoints = FreeEndpoints.draw(3);
  private final List<TestGrid> grids = new ArrayList<>();

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_newest_states_survive_on_whichever_side_they_were_written(boolean distributed)
      throws Exception {
    TestGrid left = start(endpoints.get(0), distributed);
    TestGrid right = start(endpoints.get(1), distributed);
    awaitCommonTopology(grids);
    left.cache().put("both", TestFrames.running(1));
    split(grids);
    left.cache().put("both", TestFrames.running(2));
    right.cache().put("both", TestFrames.running(3));
    left.cache().put("ended on the left", TestFrames.stopped(5));
    right.cache().put("ended on the left", TestFrames.running(5));
    right.cache().put("only on the right", TestFrames.running(4));
    heal(grids);
    awaitCommonTopology(grids);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(grids).allSatisfy(grid -> {
          assertThat(grid.cache().get("both")).isEqualTo(TestFrames.running(3));
          assertThat(grid.cache().get("ended on the left")).isEqualTo(TestFrames.stopped(5));
          assertThat(grid.cache().get("only on the right")).isEqualTo(TestFrames.running(4));
        }));
  }

  /** If the lowest address selected the coordinator, it would be the new node in about every other run. */
  @RepeatedTest(2)
  void states_survive_a_merge_that_includes_a_node_without_data() throws Exception {
    TestGrid left = start(endpoints.get(0), false);
    TestGrid right = start(endpoints.get(1), false);
    awaitCommonTopology(grids);
    split(grids);
    left.cache().put("on the left", TestFrames.running(2));
    right.cache().put("on the right", TestFrames.running(2));
    Grid newcomer = TestGrid.alone(endpoints.get(2));
    newcomer.connect();
    try {
      heal(grids);
      await().atMost(SOON).until(() -> newcomer.channel().members().size() == 3);
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(grids)
              .allSatisfy(grid ->
                  assertThat(grid.cache()).containsOnlyKeys("on the left", "on the right")));
    } finally {
      newcomer.stop();
      newcomer.close();
    }
  }

  @Test
  void partitions_merge_as_soon_as_one_connects_to_the_other() throws Exception {
    for (NodePorts endpoint : endpoints.subList(0, 2)) {
      TestGrid grid = start(endpoint, false);
      MERGE3 views = stack(grid).findProtocol(MERGE3.class);
      views.setMaxInterval(NEVER).setMinInterval(NEVER - 1); // from the next view on
    }
    awaitCommonTopology(grids);
    split(grids);
    heal(grids);
    grids.get(0).channel().onPeerConnected(endpoints.get(1));

    awaitCommonTopology(grids);
  }

  @Test
  void a_write_of_a_node_that_was_excluded_unawares_is_retried_after_the_merge() throws Exception {
    TestGrid left = start(endpoints.get(0), false);
    TestGrid right = start(endpoints.get(1), false);
    awaitCommonTopology(grids);
    stack(right).removeProtocol(FD_ALL3.class);
    stack(right).removeProtocol(FD_SOCK2.class);
    right.cache().getCacheConfiguration().clustering().remoteTimeout(NEVER);
    stack(left)
        .insertProtocol(new DISCARD().discardAll(true), ProtocolStack.Position.ABOVE, TP.class);
    isolate(left);
    await().atMost(SOON).until(() -> left.newest().view().members().size() == 1);
    List<CompletableFuture<byte[]>> writes = IntStream.range(0, 16)
        .mapToObj(key -> right.cache().putAsync("key-" + key, TestFrames.running(1)))
        .toList();

    stack(left).removeProtocol(DISCARD.class);

    assertThat(CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)))
        .succeedsWithin(SOON);
    awaitCommonTopology(grids);
  }

  @Test
  void a_view_is_installed_while_the_failure_detector_waits_for_a_member() throws Exception {
    TestGrid grid = start(endpoints.get(0), false);
    stack(grid).<FD_SOCK2>findProtocol(FD_SOCK2.class).setValue("connect_timeout", (int) NEVER);
    JChannel channel = grid.channel().raw();
    Address silent = UUID.randomUUID();
    channel.down(new Event(
        Event.ADD_PHYSICAL_ADDRESS,
        new Tuple<>(
            silent, new IpAddress(endpoints.get(1).host(), endpoints.get(1).port()))));
    Event view = new Event(
        Event.VIEW_CHANGE, View.create(channel.getAddress(), 9, channel.getAddress(), silent));

    try (ServerSocket neverAnswers = new ServerSocket()) {
      neverAnswers.bind(new InetSocketAddress(
          endpoints.get(1).host(), endpoints.get(1).port() + NodePorts.DETECTOR_OFFSET));
      assertTimeoutPreemptively(
          SOON, () -> stack(grid).<FD_SOCK2>findProtocol(FD_SOCK2.class).down(view));
    }
  }

  private TestGrid start(NodePorts endpoint, boolean distributed) throws Exception {
    TestGrid grid = new TestGrid(endpoint, endpoints, distributed);
    grids.add(grid);
    return grid;
  }
}
