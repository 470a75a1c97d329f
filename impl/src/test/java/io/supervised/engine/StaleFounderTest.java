package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.engine.testing.TestTimeouts.START;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePartition;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.launcher.TimeFactor;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three nodes die, and the third takes part in the next bootstrap. */
@Tag("proves:state")
@Tag("nodes")
class StaleFounderTest {

  private static final Duration LEASE = TimeFactor.seconds(2);
  private static final int SEGMENTS = 64;
  private static final List<String> COUNTERS =
      IntStream.range(0, 8).mapToObj(number -> "c-" + number).toList();

  private final List<NodePorts> ports = FreeEndpoints.draw(3);
  private final TestNodes nodes = new TestNodes("stale-founder-test");
  private final Map<Integer, ClusterSupervisor> running = new ConcurrentHashMap<>();
  private boolean loopback;
  private boolean stored;
  private boolean partitioned;

  @TempDir
  Path folder;

  @AfterEach
  void close() {
    running.values().forEach(FaultInjection::crash);
    nodes.close();
  }

  @ParameterizedTest(name = "partitioned: {0}")
  @ValueSource(booleans = {false, true})
  void without_a_store_an_evicted_node_waits_for_the_operator(boolean split) {
    partitioned = split;
    evictFirstAndCrashOthers();
    start(1, 2);
    assertUnavailable(0);
    assertUnavailable(1);

    assertThat(node(1).lostSegments().accept()).hasSize(SEGMENTS);

    assertCountersAdvanceTo(2, 2);
    assertThat(problems(0)).doesNotContain("SUPV07908");
  }

  @ParameterizedTest(name = "partitioned: {0}")
  @ValueSource(booleans = {false, true})
  void a_quorum_of_directories_has_all_writes(boolean split) {
    partitioned = split;
    stored = true;
    evictFirstAndCrashOthers();
    start(1);

    assertCountersAdvanceTo(3, 0);
  }

  @Test
  void on_loopback_any_new_node_brings_the_journals_of_all() {
    loopback = true;
    stored = true;
    evictFirstAndCrashOthers();
    assertUnavailable(0);

    start(3);

    assertCountersAdvanceTo(3, 0);
  }

  private void startCluster() {
    start(0, 1, 2);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(running.values()));
    NodePartition.awaitOwners(node(0), 3);
    assertCountersAdvanceTo(1, 0);
  }

  private void evictFirstAndCrashOthers() {
    startCluster();
    NodePartition partition = new NodePartition(node(0));
    await().atMost(SOON).until(() -> supervisor(1).nodes().size() == 2);
    assertCountersAdvanceTo(2, 1);
    List.of(1, 2).forEach(number -> FaultInjection.crash(requireNonNull(running.remove(number))));
    partition.heal();
  }

  private void assertUnavailable(int number) {
    await().atMost(SOON).until(() -> problems(number).contains("SUPV07908"));
    assertThatThrownBy(() -> supervisor(number)
            .child(StoredCounter.class, "c-0")
            .within(LEASE)
            .call(counter -> counter.add(0)))
        .isInstanceOf(NotExecutedException.class);
  }

  private void assertCountersAdvanceTo(int expected, int caller) {
    await().atMost(SOON).until(supervisor(caller)::hasQuorum);
    assertThat(COUNTERS.stream().map(name -> StoredCounter.add(supervisor(caller), name, 1)))
        .containsOnly(expected);
  }

  private String problems(int number) {
    return supervisor(number).problems().toString();
  }

  private void start(int... numbers) {
    IntStream.of(numbers)
        .mapToObj(number -> CompletableFuture.runAsync(
            () -> running.put(number, startNode(number)),
            task -> new Thread(task, "starter-" + number).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private ClusterSupervisor startNode(int number) {
    Discovery discovery =
        loopback ? nodes.options().discovery() : new HostsDiscovery(ports.get(number), ports);
    ClusterOptions options =
        new ClusterOptions(nodes.options().name(), discovery, SEGMENTS, false, START);
    if (partitioned) {
      options = options.partitioned(new ReplicaOptions(3, Optional.empty()));
    }
    if (stored) {
      Path directory = loopback ? folder : folder.resolve("node-" + number);
      options =
          options.with(Store.in(directory, options.name(), SEGMENTS, false, Clock.systemUTC()));
    }
    // Without a store, all hosts run, and the new nodes must not start without the evicted one.
    Duration waitForSilent = stored ? LEASE : SOON;
    return nodes.start(
        TestNodes.configuration(options)
            .with(new OwnershipOptions(
                LEASE,
                OptionalInt.empty(),
                true,
                false,
                Optional.empty(),
                waitForSilent,
                FormatGate.CURRENT))
            .named("node-" + number),
        StoredCounter.bean(Durability.EACH_CALL));
  }

  private ClusterSupervisor supervisor(int number) {
    return requireNonNull(running.get(number));
  }

  private Node node(int number) {
    return supervisor(number).slot.current().orElseThrow();
  }
}
