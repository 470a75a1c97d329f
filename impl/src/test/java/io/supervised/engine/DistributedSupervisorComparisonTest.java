package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Restart;
import io.supervised.Run;
import io.supervised.StartResult.Started;
import io.supervised.Supervisor;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.node.event.SupervisorEvent.StoppedAnywhere;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.Desk;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scenarios that were measured to fail with DistributedSupervisor 0.5.5, the model of this library, on real nodes. Comments marked
 * "there" give its result.
 */
@Tag("nodes")
class DistributedSupervisorComparisonTest {

  private static final int MANY = 30;
  private static final int VERY_MANY = 1_000;

  private final TestNodes nodes = new TestNodes("weaknesses-test");
  private final Map<String, EventCollector> collectors = new ConcurrentHashMap<>();
  private final LogCapture log = new LogCapture();
  private ClusterSupervisor a;
  private ClusterSupervisor b;

  @BeforeEach
  void start_two_nodes() {
    a = start("a");
    b = start("b");
    awaitCluster(a, b);
  }

  @AfterEach
  void stop_all() {
    nodes.close();
    log.close();
  }

  private ClusterSupervisor start(String name) {
    EventCollector listener = new EventCollector();
    collectors.put(name, listener);
    return nodes.start(
        name,
        nodes.options(),
        listener,
        Desk.BEAN,
        new SupervisedBean("loop", Loop.class, 1, false, false, InstanceFactory.of(Loop::new)),
        new SupervisedBean("once", Once.class, 1, false, false, InstanceFactory.of(Once::new)));
  }

  private static void awaitCluster(ClusterSupervisor... all) {
    await()
        .atMost(SOON)
        .until(() -> List.of(all).stream().allMatch(node -> node.nodes().size() == all.length));
  }

  private static ChildSpec<Desk> desk(String name) {
    return ChildSpec.of(Desk.class).named(name).argument("EUR").build();
  }

  private static void startMany(Supervisor at) {
    start(at, MANY);
  }

  private static void start(Supervisor at, int count) {
    assertThat(at.startChildren(
            IntStream.range(0, count).mapToObj(number -> desk("desk-" + number)).toList()))
        .allMatch(Started.class::isInstance);
  }

  /** All run, as every node sees it, on the node that is responsible for them. */
  private static void awaitSettled(ClusterSupervisor... all) {
    awaitSettled(MANY, all);
  }

  private static void awaitSettled(int count, ClusterSupervisor... all) {
    for (ClusterSupervisor node : all) {
      await().atMost(SOON).untilAsserted(() -> {
        List<ChildInfo> children = node.children();
        assertThat(children).hasSize(count).allMatch(child -> child.state() == ChildState.ACTIVE);
        assertThat(children)
            .allSatisfy(child -> assertThat(node.nodeFor(child.name())).contains(child.node()));
      });
    }
  }

  private static Map<String, Long> byNode(Supervisor asked) {
    return byNode(asked, child -> true);
  }

  private static Map<String, Long> byNode(Supervisor asked, Predicate<String> which) {
    return asked.children().stream()
        .filter(child -> which.test(child.name()))
        .map(child -> child.node().name())
        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
  }

  @Test
  void a_new_node_sees_all_children() { // there: 0 of 31
    startMany(a);
    awaitSettled(a, b);
    ClusterSupervisor c = start("c");
    assertThat(c.countChildren()).isEqualTo(MANY);
    awaitSettled(a, b, c);
  }

  @Test
  void
      children_move_when_a_node_joins_and_are_found_where_they_are() { // there: nothing moves, 6 of
    // 30 wrong
    startMany(a);
    a.startChild(
        ChildSpec.of(Desk.class).named("pinned").argument("EUR").onNode("b").build());
    ClusterSupervisor c = start("c");
    await().atMost(SOON).untilAsserted(() -> assertThat(byNode(c)).containsKeys("a", "b", "c"));
    for (ClusterSupervisor node : List.of(a, b, c)) {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(node.children()).hasSize(MANY + 1).allSatisfy(child -> {
            assertThat(node.nodeFor(child.name())).contains(child.node());
            assertThat(node.whereIs(child.name())).contains(child.node());
          }));
      assertThat(node.nodeFor("pinned")).map(ClusterNode::name).contains("b");
    }
  }

  @Test
  void children_of_a_dead_node_are_spread_over_the_others_and_new_ones_start() {
    // there: all 12 on one survivor, the dead node's are reported alive, and 7 of 10 starts fail
    ClusterSupervisor c = start("c");
    awaitCluster(a, b, c);
    start(a, VERY_MANY);
    awaitSettled(VERY_MANY, a, b, c);
    ClusterNode dead = c.localNode();
    Set<String> lost = Set.copyOf(c.localChildren());
    FaultInjection.crash(c);
    await().atMost(SOON).until(() -> a.nodes().size() == 2);
    assertThat(lost.stream().map(a::whereIs))
        .allSatisfy(where -> assertThat(where).isNotEqualTo(Optional.of(dead)));
    awaitSettled(VERY_MANY, a, b);
    assertThat(byNode(a, lost::contains))
        .containsOnlyKeys("a", "b")
        .allSatisfy((node, taken) -> assertThat(taken).isGreaterThan(lost.size() / 3));
    assertThat(byNode(a))
        .allSatisfy((node, all) -> assertThat(all).isLessThan(VERY_MANY / 2 * 115 / 100));
    for (int number = 0; number < 10; number++) {
      b.startChild(desk("late-" + number));
    }
    await() // there: no notification
        .atMost(SOON)
        .untilAsserted(() -> assertThat(eventsAt("a").stopped)
            .containsAll(lost.stream().map(child -> child + "@c").toList()));
  }

  @Test
  void children_of_a_node_that_shuts_down_gracefully_stay_callable() { // there: 11 of 30 for good
    startMany(a);
    awaitSettled(a, b);
    a.close();
    for (int number = 0; number < MANY; number++) {
      String name = b.child(Desk.class, "desk-" + number).call(Desk::name);
      assertThat(name).isEqualTo("desk-" + number);
    }
  }

  @Test
  void each_node_is_notified_of_each_membership_change_once() { // there: on one node, or none
    ClusterSupervisor c = start("c");
    awaitCluster(a, b, c);
    c.close();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(List.of(eventsAt("a"), eventsAt("b")))
            .allSatisfy(events -> assertThat(events.members)
                .contains("down c")
                .containsOnlyOnce("up a", "up b", "up c", "down c")));
  }

  @Test
  void calls_that_race_a_restart_wait_for_it() { // there: 50 of 50 raise
    Child<Desk> child = a.startChild(desk("desk"));
    for (int round = 0; round < 50; round++) {
      b.restartChild("desk");
      String name = child.call(Desk::name);
      assertThat(name).isEqualTo("desk");
    }
  }

  @Test
  void a_child_that_crashes_all_the_time_harms_no_other() { // there: 0 of 20 left
    startMany(a);
    awaitSettled(a, b);
    for (int number = 0; number < 20; number++) {
      a.startChild(ChildSpec.of(Loop.class).named("loop-" + number).build());
    }
    await().atMost(SOON).until(() -> restarts("loop-0") > 2);
    await() // a may be the last to learn where the last child moved
        .atMost(SOON)
        .untilAsserted(() -> assertThat(a.children())
            .filteredOn(child -> child.name().startsWith("desk-"))
            .hasSize(MANY)
            .allMatch(child -> child.state() == ChildState.ACTIVE && child.restarts() == 0));
  }

  private long restarts(String child) {
    return a.find(child).map(ChildInfo::restarts).orElse(0L);
  }

  @Test
  void transient_stays_transient() { // there: stored as permanent
    a.startChild(
        ChildSpec.of(Once.class).named("once").restart(Restart.TRANSIENT).build());
    await().atMost(SOON).until(() -> Once.RUNS.getOrDefault("once", 0) == 1);
    await().atMost(SOON).until(() -> b.specOf("once").isEmpty());
    assertThat(b.find("once")).isEmpty();
    assertThat(b.terminateChild("once")).isFalse();
  }

  @Test
  void a_cast_to_an_unknown_name_is_logged() { // there: :ok
    a.child(Desk.class, "nobody").cast(desk -> desk.put("pen"));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(log.with("SUPV00187"))
            .filteredOn(line -> line.contains("'nobody'"))
            .hasSize(1));
  }

  @Test
  void any_string_is_a_usable_name() { // there: atoms only, and others never resolve after a
    // partition
    List<String> names = List.of("ä ö", "urn:cart:42", "42", "jane@b", "a/b c");
    List<Child<Desk>> started = new ArrayList<>();
    names.forEach(name -> started.add(a.startChild(desk(name))));
    for (Child<Desk> child : started) {
      String name = child.call(Desk::name);
      assertThat(name).isEqualTo(child.name());
    }
    assertThat(b.children()).extracting(ChildInfo::name).containsExactlyInAnyOrderElementsOf(names);
    names.forEach(name -> assertThat(b.terminateChild(name)).isTrue());
    assertThat(a.children()).isEmpty();
  }

  private EventCollector eventsAt(String node) {
    return requireNonNull(collectors.get(node));
  }

  /** Collects the events of one node. */
  private static final class EventCollector implements SupervisorListener {

    private final List<String> members = new CopyOnWriteArrayList<>();
    private final List<String> stopped = new CopyOnWriteArrayList<>();

    @Override
    public void onEvent(SupervisorEvent event) {
      if (event instanceof NodeUp up) {
        members.add("up " + up.node().name());
      } else if (event instanceof NodeDown down) {
        members.add("down " + down.node().name());
      } else if (event instanceof StoppedAnywhere ended) {
        stopped.add(ended.child().name() + "@" + ended.child().node().name());
      }
    }

    @Override
    public boolean watchesCluster() {
      return true;
    }
  }

  static class Loop {
    @Run
    void work() {
      throw new IllegalStateException("again");
    }
  }

  static class Once {

    static final Map<String, Integer> RUNS = new ConcurrentHashMap<>();

    @Run
    void work() {
      RUNS.merge("once", 1, Integer::sum);
    }
  }
}
