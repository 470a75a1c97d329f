package io.supervised.engine;

import static io.supervised.engine.Patience.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.Durability;
import io.supervised.OutcomeUnknownException;
import io.supervised.Stateful;
import io.supervised.Supervisor;
import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.codec.References;
import io.supervised.engine.directory.SupervisorScope;
import io.supervised.engine.event.SupervisorListener;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodeFaults;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.options.Configuration;
import io.supervised.engine.options.OwnershipOptions;
import io.supervised.engine.peer.FreePlaces;
import io.supervised.engine.peer.HostsDiscovery;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.state.StateRules;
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

/** The states that calls have left, when only one of three nodes is there. */
@Tag("nodes")
class StateOfLoneNodeTest {

  private static final Duration LEASE = Duration.ofSeconds(2);
  /** Soon after the lease, and before the data grid, which waits 15 s for answers, would have ended anything. */
  private static final Duration WHEN_THE_LEASE_IS_OVER = LEASE.plusSeconds(10);

  private static final int LAMPS = 12;

  private final List<NodePorts> places = FreePlaces.draw(3);
  private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();
  private final Set<String> ended = ConcurrentHashMap.newKeySet();

  @AfterEach
  void close() {
    nodes.values().forEach(Node::giveUp);
  }

  @Test
  void the_call_is_unknown_and_the_child_ends_when_the_lease_is_over() throws Exception {
    begin();
    Supervisor lone = supervisor(0);
    String lamp = lone.localChildren().iterator().next();
    CompletableFuture<Void> call =
        CompletableFuture.runAsync(() -> lone.child(Lamp.class, lamp).run(Lamp::beCutOff));
    await().atMost(WHEN_THE_LEASE_IS_OVER).untilAsserted(() -> {
      assertThat(call).isDone();
      assertThat(ended).contains(lamp);
    });
    assertThatThrownBy(call::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void what_it_knows_is_there_when_the_others_have_started_anew() throws Exception {
    begin();
    Set<String> lamps =
        Set.copyOf(supervisor(0).children().stream().map(ChildInfo::name).toList());
    lamps.forEach(lamp -> supervisor(0).child(Lamp.class, lamp).run(Lamp::use));
    for (int number : new int[] {1, 2}) {
      NodeFaults.crash(requireNonNull(nodes.remove(number)));
    }
    startTogether(1, 2);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(lamps)
            .allSatisfy(lamp -> assertThat(supervisor(1).child(Lamp.class, lamp).call(Lamp::uses))
                .isEqualTo(1)));
  }

  private Supervisor supervisor(int number) {
    NodeSlot slot = new NodeSlot();
    slot.set(nodes.get(number));
    return new ScopedSupervisor(SupervisorScope.unnamed(Set.of()), slot, Optional.empty());
  }

  private void begin() throws InterruptedException {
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
    OwnershipOptions ownership =
        new OwnershipOptions(LEASE, OptionalInt.empty(), false, false, Optional.empty());
    InstanceFactory lamps = self -> new Made(self, new Lamp(() -> cut(number)));
    SupervisedBean bean = SupervisedBean.of("lamp", Lamp.class, lamps)
        .times(LAMPS)
        .keeping(StateRules.of(Lamp.class, Durability.EACH_CALL, LEASE, 0).orElseThrow());
    Node node = Node.connect(new NodePlan(
        Configuration.defaults().in(options).with(ownership).named("node-" + number),
        List.of(bean),
        SupervisorListener.NONE,
        StateOfLoneNodeTest.class.getClassLoader(),
        References.NONE));
    nodes.put(number, node);
    node.join();
  }

  private void cut(int number) {
    Optional.ofNullable(nodes.get(number)).ifPresent(NodeFaults::cutOff);
  }

  private final class Made implements InstanceFactory.Instance {

    private final ChildContext self;
    private final Lamp lamp;

    private Made(ChildContext self, Lamp lamp) {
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
