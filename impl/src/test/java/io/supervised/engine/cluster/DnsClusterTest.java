package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.cluster.peer.DnsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.TestSecrets;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes with separate addresses that discover each other through one DNS name, whose answers are late and incomplete. */
@Tag("proves:pods")
@Tag("nodes")
class DnsClusterTest {

  private static final int TIMES = Integer.getInteger("pods.times", 1);
  private static final String CLUSTER = "pods-test";

  private final int port = TestPorts.draw();
  private final Set<String> published = new ConcurrentSkipListSet<>();
  private final List<ClusterSupervisor> nodes = new ArrayList<>();
  private final ExecutorService starting = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    nodes.forEach(ClusterSupervisor::close);
    starting.shutdownNow();
  }

  /** Returns a random subset of the published addresses. */
  private InetAddress[] find(String service) throws UnknownHostException {
    List<InetAddress> found = new ArrayList<>();
    for (String address : published) {
      if (ThreadLocalRandom.current().nextInt(3) == 0) {
        found.add(InetAddress.getByName(address));
      }
    }
    if (found.isEmpty()) {
      throw new UnknownHostException(service);
    }
    return found.toArray(InetAddress[]::new);
  }

  private ClusterSupervisor pod(int number, int quorum) {
    String address = "127.0.1." + number;
    published.add(address);
    ClusterOptions options = new ClusterOptions(
            CLUSTER,
            new DnsDiscovery("pods", new NodePorts(address, port), this::find),
            64,
            false,
            TestTimeouts.START)
        .with(TestSecrets.USUAL);
    OwnershipOptions usual = LONG_LEASE;
    Configuration configuration = Configuration.defaults()
        .in(options)
        .with(new OwnershipOptions(
            usual.lease(),
            OptionalInt.of(quorum),
            usual.trustsRefusals(),
            usual.available(),
            usual.tieBreaker(),
            usual.waitForSilent(),
            FormatGate.CURRENT))
        .named("pod-" + number);
    ClusterSupervisor node = new ClusterSupervisor(
        configuration,
        List.of(),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        DnsClusterTest.class.getClassLoader());
    nodes.add(node);
    return node;
  }

  private void startAtOnce(List<ClusterSupervisor> pods) {
    CompletableFuture<?>[] starts = pods.stream()
        .map(pod -> CompletableFuture.runAsync(pod::start, starting))
        .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(starts).join();
  }

  @Test
  void ten_pods_that_start_together_are_one_cluster_each_time() {
    for (int time = 0; time < TIMES; time++) {
      List<ClusterSupervisor> pods =
          IntStream.rangeClosed(1, 10).mapToObj(number -> pod(number, 6)).toList();
      startAtOnce(pods);
      await().atMost(SOON).until(() -> pods.stream().allMatch(pod -> pod.nodes().size() == 10));
      pods.forEach(ClusterSupervisor::close);
      published.clear();
    }
  }

  @Test
  @Tag("gate")
  void pods_that_start_together_are_one_cluster_and_one_that_comes_back_elsewhere_joins_it() {
    List<ClusterSupervisor> pods =
        IntStream.of(1, 2, 3).mapToObj(number -> pod(number, 2)).toList();
    startAtOnce(pods);
    await().atMost(SOON).until(() -> pods.stream().allMatch(pod -> pod.nodes().size() == 3));
    FaultInjection.crash(pods.get(0));
    published.remove("127.0.1.1");
    ClusterSupervisor back = pod(4, 2);
    back.start();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(pods.get(1).nodes())
            .extracting(ClusterNode::name)
            .containsExactlyInAnyOrder("pod-2", "pod-3", "pod-4"));
    assertThat(back.nodes()).hasSize(3);
  }
}
