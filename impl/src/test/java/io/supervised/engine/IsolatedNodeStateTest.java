package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.Durability;
import io.supervised.OutcomeUnknownException;
import io.supervised.Stateful;
import io.supervised.Supervisor;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePartition;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.launcher.TimeFactor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The states of children when only one of three nodes remains. */
@Tag("nodes")
class IsolatedNodeStateTest {

  private static final Duration LEASE = Duration.ofSeconds(2);
  /** Shortly after the lease expires, and before the data grid's 15 s timeout could have ended anything. */
  private static final Duration AFTER_LEASE_EXPIRY = LEASE.plus(TimeFactor.seconds(10));

  /** JGroups suspects a member 10 s after its last heartbeat, of which it sends one every 2 s. */
  private static final Duration BEFORE_HEARTBEATS_TIME_OUT = Duration.ofSeconds(7);

  private static final int LAMPS = 12;

  private final List<NodePorts> places = FreeEndpoints.draw(3);
  private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();
  private final Set<String> ended = ConcurrentHashMap.newKeySet();
  private boolean trustsRefusals;

  @AfterEach
  void close() {
    nodes.values().forEach(Node::abortJoin);
  }

  @Test
  void the_outcome_is_unknown_and_the_child_stops_when_the_lease_expires() throws Exception {
    startCluster();
    Supervisor isolated = supervisor(0);
    String lamp = isolated.localChildren().iterator().next();
    CompletableFuture<Void> call =
        CompletableFuture.runAsync(() -> isolated.child(Lamp.class, lamp).run(Lamp::beCutOff));
    await().atMost(AFTER_LEASE_EXPIRY).untilAsserted(() -> {
      assertThat(call).isDone();
      assertThat(ended).contains(lamp);
    });
    assertThatThrownBy(call::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void the_states_on_a_sole_survivor_are_available_after_the_others_restart() throws Exception {
    trustsRefusals = true; // or it could not know that the others have not continued without it
    startCluster();
    Set<String> lamps =
        Set.copyOf(supervisor(0).children().stream().map(ChildInfo::name).toList());
    lamps.forEach(lamp -> supervisor(0).child(Lamp.class, lamp).run(Lamp::use));
    for (int number : new int[] {1, 2}) {
      requireNonNull(nodes.remove(number)).crash();
    }
    startTogether(1, 2);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(lamps)
            .allSatisfy(lamp -> assertThat(supervisor(1).child(Lamp.class, lamp).call(Lamp::uses))
                .isEqualTo(1)));
  }

  @Test
  void a_failover_does_not_wait_for_a_dead_node_whose_grid_ports_are_open() throws Exception {
    trustsRefusals = true;
    startCluster();
    String lamp = supervisor(2).localChildren().iterator().next();
    supervisor(2).child(Lamp.class, lamp).run(Lamp::use);
    NodePartition.dieWithOpenGridPorts(requireNonNull(nodes.get(2)));
    await().atMost(SOON).until(() -> supervisor(0).nodes().size() == 2);
    Child<Lamp> child = supervisor(0).child(Lamp.class, lamp).within(BEFORE_HEARTBEATS_TIME_OUT);
    child.runAsync(Lamp::use).toCompletableFuture().join();
    assertThat(child.call(Lamp::uses)).isEqualTo(2);
  }

  private Supervisor supervisor(int number) {
    NodeSlot slot = new NodeSlot(List.of(), Configuration.defaults());
    slot.set(nodes.get(number));
    return new ScopedSupervisor(SupervisorScope.unnamed(Set.of()), slot, Optional.empty());
  }

  private void startCluster() throws InterruptedException {
    startTogether(0, 1, 2);
    await()
        .atMost(SOON)
        .until(() -> IntStream.range(0, places.size()).allMatch(this::hasItsShare)
            && nodes.keySet().stream()
                    .mapToInt(number -> supervisor(number).localChildren().size())
                    .sum()
                == LAMPS);
  }

  private void startTogether(int... numbers) throws InterruptedException {
    List<Thread> starters = IntStream.of(numbers)
        .mapToObj(number -> new Thread(() -> start(number), "starter-" + number))
        .toList();
    starters.forEach(Thread::start);
    for (Thread starter : starters) {
      starter.join();
    }
  }

  private boolean hasItsShare(int number) {
    return nodes.containsKey(number)
        && !supervisor(number).localChildren().isEmpty()
        && supervisor(number).planRebalance().isEmpty();
  }

  private void start(int number) {
    ClusterOptions options = new ClusterOptions(
        "lone-state-test",
        new HostsDiscovery(places.get(number), places),
        64,
        false,
        Duration.ofSeconds(60));
    OwnershipOptions ownership = new OwnershipOptions(
        LEASE,
        OptionalInt.empty(),
        trustsRefusals,
        false,
        Optional.empty(),
        OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
        FormatGate.CURRENT);
    InstanceFactory lamps = self -> new LampInstance(self, new Lamp(() -> cut(number)));
    SupervisedBean bean = BeanBuilder.from(SupervisedBean.of("lamp", Lamp.class, lamps))
        .withInstances(LAMPS)
        .withState(
            StateRules.of(Lamp.class, Durability.EACH_CALL, LEASE, 0, List.of()).orElseThrow())
        .build();
    Node node = Node.connect(new NodePlan(
        Configuration.defaults().in(options).with(ownership).named("node-" + number),
        List.of(bean),
        SupervisorListener.NONE,
        IsolatedNodeStateTest.class.getClassLoader(),
        NoReferences.INSTANCE,
        Subscriptions.NONE,
        new CarriedFields()));
    nodes.put(number, node);
    node.join();
  }

  private void cut(int number) {
    Optional.ofNullable(nodes.get(number)).ifPresent(node -> node.faults().closeSockets());
  }

  private final class LampInstance implements InstanceFactory.Instance {

    private final ChildContext self;
    private final Lamp lamp;

    private LampInstance(ChildContext self, Lamp lamp) {
      this.self = self;
      this.lamp = lamp;
    }

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      return method.invoke(lamp, arguments);
    }

    @Override
    public void destroy() {
      ended.add(self.name());
    }
  }

  static class Lamp implements Stateful<Integer> {

    private final Runnable cut;
    private int uses;

    Lamp(Runnable cut) {
      this.cut = cut;
    }

    void beCutOff() {
      uses++;
      cut.run();
    }

    void use() {
      uses++;
    }

    int uses() {
      return uses;
    }

    @Override
    public Integer snapshot() {
      return uses;
    }

    @Override
    public void restore(Integer state) {
      uses = state;
    }
  }
}
