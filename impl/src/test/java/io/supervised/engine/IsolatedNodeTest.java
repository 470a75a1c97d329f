package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.QuorumLostException;
import io.supervised.Responsibility;
import io.supervised.Supervisor;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of three nodes is isolated in both directions, and then rejoins as a new incarnation. */
@Tag("proves:quorum-loss")
@Tag("nodes")
@Tag("gate")
class IsolatedNodeTest {

  private static final Duration LEASE = Duration.ofSeconds(2);
  /** Shortly after the lease expires, and before the data grid's 15 s timeout could have ended anything. */
  private static final Duration AFTER_LEASE_EXPIRY = LEASE.plus(TimeFactor.seconds(10));

  private static final List<String> NAMES =
      IntStream.range(0, 12).mapToObj(number -> "lamp-" + number).sorted().toList();

  private final List<NodePorts> places = FreeEndpoints.draw(3);
  private final List<Site> sites = new CopyOnWriteArrayList<>();

  /** A node and its supervisor. */
  private record Site(Node node, Supervisor supervisor) {

    boolean runs(String child) {
      return node.directory().localChildren().contains(child);
    }
  }

  @AfterEach
  void close() {
    sites.forEach(site -> site.node().abortJoin());
  }

  @Test
  void an_isolated_node_stops_its_children_in_time_and_gets_a_share_when_it_rejoins()
      throws Exception {
    startCluster();
    Site isolated = sites.remove(0);
    isolated.node().faults().closeSockets();
    await().atMost(AFTER_LEASE_EXPIRY).untilAsserted(() -> {
      assertThat(isolated.supervisor().hasQuorum()).isFalse();
      assertThat(isolated.supervisor().localChildren()).isEmpty();
    });
    assertThat(NAMES).allSatisfy(name -> {
      assertThatThrownBy(() -> name(isolated, name)).isInstanceOf(QuorumLostException.class);
      assertThat(isolated.supervisor().responsibleFor(name))
          .map(Responsibility::authoritative)
          .contains(false);
    });
    awaitHealthy(2);
    isolated.node().abortJoin();
    start(isolated.node().ports(), isolated.supervisor().localNode().name());
    awaitHealthy(3);
  }

  /** Waits until each child runs once, where each node reports it, and calls it from each node. */
  private void awaitHealthy(int members) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(sites).hasSize(members).allSatisfy(site -> {
          assertThat(site.supervisor().nodes()).hasSize(members);
          assertThat(site.supervisor().localChildren()).isNotEmpty();
          assertThat(site.supervisor().planRebalance()).isEmpty();
          assertThat(site.supervisor().children())
              .allMatch(child -> child.state() == ChildState.ACTIVE)
              .allSatisfy(child ->
                  assertThat(site.supervisor().nodeFor(child.name())).contains(child.node()))
              .extracting(ChildInfo::name)
              .containsExactlyElementsOf(NAMES);
        }));
    assertThat(NAMES).allSatisfy(name -> {
      assertThat(sites.stream().filter(site -> site.runs(name))).hasSize(1);
      assertThat(sites).allSatisfy(site -> assertThat(name(site, name)).isEqualTo(name));
    });
  }

  private static String name(Site asking, String child) {
    return asking.supervisor().child(Named.class, child).within(SOON).call(Named::name);
  }

  private void startCluster() throws InterruptedException {
    List<Thread> starters = IntStream.range(0, places.size())
        .mapToObj(number ->
            new Thread(() -> start(places.get(number), "node-" + number), "starter-" + number))
        .toList();
    starters.forEach(Thread::start);
    for (Thread starter : starters) {
      starter.join();
    }
    awaitHealthy(places.size());
  }

  private void start(NodePorts place, String name) {
    ClusterOptions options = new ClusterOptions(
        "lone-test", new HostsDiscovery(place, places), 64, false, Duration.ofSeconds(60));
    OwnershipOptions ownership = new OwnershipOptions(
        LEASE,
        OptionalInt.empty(),
        false,
        false,
        Optional.empty(),
        OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
        FormatGate.CURRENT);
    InstanceFactory factory = self -> InstanceFactory.of(() -> new Named(self)).create(self);
    Node node = Node.connect(new NodePlan(
        Configuration.defaults().in(options).with(ownership).named(name),
        List.of(BeanBuilder.from(SupervisedBean.of("lamp", Named.class, factory))
            .withInstances(NAMES.size())
            .build()),
        SupervisorListener.NONE,
        IsolatedNodeTest.class.getClassLoader(),
        NoReferences.INSTANCE,
        Subscriptions.NONE,
        new CarriedFields()));
    NodeSlot slot = new NodeSlot(List.of(), Configuration.defaults());
    slot.set(node);
    sites.add(new Site(
        node, new ScopedSupervisor(SupervisorScope.unnamed(Set.of()), slot, Optional.empty())));
    node.join();
  }

  static class Named {

    private final ChildContext self;

    Named(ChildContext self) {
      this.self = self;
    }

    String name() {
      return self.name();
    }
  }
}
