package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridPartitions.awaitCommonTopology;
import static io.supervised.engine.cluster.GridPartitions.cutOff;
import static io.supervised.engine.cluster.GridPartitions.heal;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.core.replica.RejoinRule.Verdict;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.testing.LogCapture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.infinispan.context.Flag;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.statetransfer.CommitManager;
import org.infinispan.topology.LocalTopologyManager;
import org.jgroups.protocols.FD_ALL3;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of three nodes was cut off and evicted, and both sides have written since. */
@Tag("nodes")
class DisplacedCopyTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(3);
  private final List<TestGrid> grids = new ArrayList<>();
  private List<TestGrid> majority;
  private TestGrid returning;
  private final List<DisplacedCopy> copies = new ArrayList<>();
  private volatile Executor sharing = task -> new Thread(task).start();
  private final LogCapture log = new LogCapture();

  private void cutOffOneNode(boolean partitioned) throws Exception {
    start(partitioned);
    cutOffAndWrite();
  }

  private void start(boolean partitioned) throws Exception {
    for (NodePorts endpoint : endpoints) {
      TestGrid grid = new TestGrid(endpoint, endpoints, partitioned);
      grids.add(grid);
      ContainerReplica replica =
          new ContainerReplica(grid.cache(), Optional.empty(), TestGrid.refusedWrites());
      DisplacedCopy copy = new DisplacedCopy(
          grid.cache(),
          replica,
          TestGrid.map(grid.cache()),
          () -> grid.verdict,
          task -> sharing.execute(task));
      grid.cache().addListener(copy);
      copies.add(copy);
    }
    majority = grids.subList(0, 2);
    returning = grids.get(2);
    awaitCommonTopology(grids);
  }

  private void cutOffAndWrite() throws Exception {
    returning.cache().put("changed", TestFrames.running(1));
    cutOff(returning, majority);
    majority.get(0).cache().put("changed", TestFrames.running(2));
    returning.cache().put("unacknowledged", TestFrames.running(1));
    Set<UUID> evicted = ids(List.of(returning));
    majority.forEach(grid -> grid.verdict = new Verdict(true, evicted, ids(grids), evicted));
    returning.verdict = new Verdict(false, Set.of(), ids(grids), Set.of());
    grids.forEach(grid -> grid.changes.clear());
  }

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
    log.close();
  }

  @Test
  void the_node_joins_empty_and_no_merge_blocks_the_majority() throws Exception {
    cutOffOneNode(false);
    heal(grids);
    awaitCommonTopology(grids);

    assertThat(grids)
        .flatMap(grid -> grid.changes)
        .allSatisfy(change -> assertThat(change.view().members()).isNotEmpty());
    assertThat(grids)
        .allSatisfy(grid -> assertThat(entries(grid))
            .containsOnlyKeys("changed")
            .containsEntry("changed", TestFrames.running(2)));
    assertThat(log.with("SUPV07907")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_node_receives_an_entry_that_it_wrote_during_an_interrupted_merge(boolean partitioned)
      throws Exception {
    start(partitioned);
    ComponentRegistry.componentOf(returning.cache(), CommitManager.class)
        .startTrack(Flag.PUT_FOR_STATE_TRANSFER); // as a conflict resolution does when it begins
    cutOffAndWrite();

    heal(grids);
    awaitCommonTopology(grids);

    assertThat(entries(returning)).containsEntry("changed", TestFrames.running(2));
  }

  @Test
  void a_node_that_the_majority_cannot_vouch_for_is_merged() throws Exception {
    cutOffOneNode(false);
    majority.forEach(grid -> grid.verdict = new Verdict(true, Set.of(), ids(majority), Set.of()));

    heal(grids);

    assertAllHaveTheEntriesOfBothSides();
  }

  @Test
  void the_node_restores_its_copy_if_the_majority_dies_before_the_transfer() throws Exception {
    cutOffOneNode(false);
    ComponentRegistry.componentOf(majority.get(0).cache(), LocalTopologyManager.class)
        .setRebalancingEnabled(false);
    heal(grids);
    await().atMost(SOON).until(() -> entries(returning).isEmpty());

    majority.forEach(TestGrid::simulateCrash);

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(entries(returning)).containsEntry("changed", TestFrames.running(1)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_that_has_continued_without_the_others_shares_its_copy(boolean partitioned)
      throws Exception {
    cutOffOneNode(partitioned);
    returning.verdict = new Verdict(false, Set.of(), ids(grids), ids(majority));

    heal(grids);

    assertAllHaveTheEntriesOfBothSides();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_shares_its_copy_although_the_other_side_has_admitted_a_node_that_it_never_met(
      boolean partitioned) throws Exception {
    cutOffOneNode(partitioned);
    Queue<Runnable> held = new ConcurrentLinkedQueue<>();
    sharing = held::add;
    TestGrid known = majority.get(0);
    returning.verdict =
        new Verdict(false, Set.of(), ids(List.of(known, returning)), ids(List.of(known)));

    heal(grids);
    awaitCommonTopology(grids);
    await().atMost(SOON).until(() -> !held.isEmpty());
    assertThat(copies).map(DisplacedCopy::owesEntries).containsExactly(false, false, true);
    held.remove().run();

    assertAllHaveTheEntriesOfBothSides();
    assertThat(copies).noneMatch(DisplacedCopy::owesEntries);
  }

  @Test
  void a_node_that_is_cut_off_before_its_admission_is_removed_without_the_failure_detector()
      throws Exception {
    start(false);
    grids.forEach(grid -> GridPartitions.stack(grid).removeProtocol(FD_ALL3.class));
    GridPartitions.silence(GridPartitions.stack(returning));

    majority.get(0).grid().suspectAllBut(ids(majority), Duration.ofSeconds(1));

    awaitCommonTopology(majority);
    assertThat(majority.get(0).channel().members()).isEqualTo(ids(majority));
    GridPartitions.isolate(returning);
  }

  private void assertAllHaveTheEntriesOfBothSides() {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(grids)
            .allSatisfy(grid -> assertThat(entries(grid))
                .containsEntry("changed", TestFrames.running(2))
                .containsKey("unacknowledged")));
  }

  private static Map<String, byte[]> entries(TestGrid grid) {
    Map<String, byte[]> entries = new HashMap<>();
    for (String key : List.of("changed", "unacknowledged")) {
      entries.compute(key, (same, none) -> TestGrid.map(grid.cache()).getLocal(key));
    }
    return entries;
  }

  private static Set<UUID> ids(List<TestGrid> nodes) {
    return nodes.stream().map(grid -> grid.channel().self()).collect(Collectors.toSet());
  }
}
