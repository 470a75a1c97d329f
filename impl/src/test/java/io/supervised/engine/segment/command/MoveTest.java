package io.supervised.engine.segment.command;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.ClusterNode;
import io.supervised.Constraint.OnNode;
import io.supervised.Durability;
import io.supervised.NoSuchChildException;
import io.supervised.Run;
import io.supervised.StartResult.AlreadyStarted;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.testing.Guard;
import io.supervised.engine.testing.StrictCounter;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Explicit moves of children, on real nodes in one JVM. */
@Tag("proves:move")
@Tag("nodes")
class MoveTest {

  private final TestNodes nodes = new TestNodes("move-test");
  private final CountDownLatch released = new CountDownLatch(1);

  @AfterEach
  void stop_all() {
    released.countDown();
    nodes.close();
  }

  @Test
  @Tag("gate")
  void a_child_moves_with_its_state_and_no_call_of_another_node_fails() throws Exception {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    ClusterSupervisor c = start("c");
    awaitCluster(a, b, c);
    a.startChild(counter("x"));
    Caller caller = new Caller(c.child(StrictCounter.class, "x"));
    CompletableFuture<List<Integer>> calls = CompletableFuture.supplyAsync(caller::call);
    for (String node : List.of("a", "b", "c", "a", "b")) {
      int before = caller.made();
      b.move("x", node);
      runsOn(a, "x", node);
      await().atMost(SOON).until(() -> calls.isDone() || caller.made() > before + 20);
    }
    caller.end();
    List<Integer> answers = calls.get(SOON.toSeconds(), SECONDS);
    assertThat(answers).isEqualTo(sequence(answers.size()));
    for (Supervisor asked : List.of(a, b, c)) {
      assertThat(asked.nodeFor("x")).map(ClusterNode::name).contains("b");
      assertThat(asked.whereIs("x")).map(ClusterNode::name).contains("b");
      assertThat(asked.specOf("x").flatMap(ChildSpec::constraint)).contains(new OnNode("b"));
      assertThat(asked.explain("x").why()).contains("on node 'b'", "matches the placement");
      assertThat(asked.children()).extracting(child -> child.name()).containsExactly("x");
    }
  }

  @Test
  void once_a_move_has_returned_whereIs_names_the_new_node_also_right_after_a_join() {
    ClusterSupervisor a = start("a");
    List<String> names = IntStream.range(0, 20).mapToObj(i -> "x" + i).toList();
    names.forEach(name -> a.startChild(counter(name)));
    ClusterSupervisor b = start("b");
    await().atMost(SOON).until(() -> b.nodes().size() == 2);
    for (String name : names) {
      String node =
          a.whereIs(name).map(ClusterNode::name).filter("a"::equals).isPresent() ? "b" : "a";
      a.move(name, node);
      assertThat(a.whereIs(name)).as(name).map(ClusterNode::name).contains(node);
      runsOn(b, name, node); // the update may still be on its way there
    }
  }

  @Test
  void a_moved_child_runs_elsewhere_while_its_node_is_away() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    awaitCluster(a, b);
    a.startChild(counter("x")).run(counter -> counter.next(1));
    a.move("x", "b");
    runsOn(a, "x", "b");
    b.close();
    runsOn(a, "x", "a");
    int second = a.child(StrictCounter.class, "x").within(SOON).call(counter -> counter.next(2));
    assertThat(second).isEqualTo(2);
    start("b");
    runsOn(a, "x", "b");
    int third = a.child(StrictCounter.class, "x").within(SOON).call(counter -> counter.next(3));
    assertThat(third).isEqualTo(3);
  }

  @Test
  void a_declared_child_moves_and_keeps_its_index() {
    ClusterSupervisor a = start("a", many());
    ClusterSupervisor b = start("b", many());
    awaitCluster(a, b);
    for (String node : List.of("a", "b", "a")) {
      b.move("many-2", node);
      runsOn(a, "many-2", node);
      int index = b.child(StrictCounter.class, "many-2").within(SOON).call(StrictCounter::index);
      assertThat(index).isEqualTo(2);
    }
    b.close();
    assertThat(a.children())
        .extracting(child -> child.name())
        .containsExactly("many-0", "many-1", "many-2");
  }

  @Test
  void later_operations_find_a_moved_child() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    awaitCluster(a, b);
    a.startChild(counter("x"));
    a.move("x", "b");
    assertThat(a.startChildren(List.of(counter("x"), bound("x", "b"))))
        .hasOnlyElementsOfType(AlreadyStarted.class);
    assertThat(b.startChild(counter("x")).name()).isEqualTo("x");
    b.restartChild("x");
    runsOn(a, "x", "b");
    assertThat(a.terminateChild("x")).isTrue();
    assertThat(b.find("x")).isEmpty();
    assertThat(b.terminateChild("x")).isFalse();
    a.startChild(counter("x")).run(counter -> counter.next(1));
    runsOn(a, "x", "b");
  }

  @Test
  void a_move_completes_if_the_source_node_dies() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    ClusterSupervisor c = start("c");
    awaitCluster(a, b, c);
    a.startChild(bound("x", "a")).run(counter -> counter.next(1));
    CompletableFuture<Void> move = moveWhileItIsBusy(c, "a", "b");
    CompletableFuture<Void> death = CompletableFuture.runAsync(() -> FaultInjection.crash(a));
    await().atMost(SOON).until(() -> c.nodes().size() == 2);
    runsOn(c, "x", "b");
    released.countDown();
    int second = c.child(StrictCounter.class, "x").within(SOON).call(counter -> counter.next(2));
    assertThat(second).isEqualTo(2);
    assertThat(death).succeedsWithin(SOON);
    await().atMost(SOON).until(move::isDone); // with any outcome
  }

  @Test
  void a_child_moves_to_another_node_if_the_target_node_dies() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    ClusterSupervisor c = start("c");
    awaitCluster(a, b, c);
    a.startChild(bound("x", "a")).run(counter -> counter.next(1));
    CompletableFuture<Void> move = moveWhileItIsBusy(c, "a", "b");
    FaultInjection.crash(b);
    released.countDown();
    assertThat(move).succeedsWithin(SOON);
    await().atMost(SOON).until(() -> c.nodes().size() == 2); // until then calls may be sent to it
    await().atMost(SOON).until(() -> c.whereIs("x").isPresent());
    int second = c.child(StrictCounter.class, "x").within(SOON).call(counter -> counter.next(2));
    assertThat(second).isEqualTo(2);
    start("b");
    runsOn(c, "x", "b");
  }

  /** Returns once the move is decided, while the child has not stopped yet. */
  private CompletableFuture<Void> moveWhileItIsBusy(ClusterSupervisor by, String from, String to) {
    runsOn(by, "x", from);
    by.child(StrictCounter.class, "x").cast(StrictCounter::hold);
    await().atMost(SOON).until(() -> StrictCounter.HOLDING.contains("x"));
    CompletableFuture<Void> move = CompletableFuture.runAsync(() -> by.move("x", to));
    await()
        .atMost(SOON)
        .until(() -> by.specOf("x")
            .flatMap(ChildSpec::constraint)
            .filter(new OnNode(to)::equals)
            .isPresent());
    return move;
  }

  @Test
  void a_move_from_within_the_child_does_not_wait_for_the_child() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    awaitCluster(a, b);
    Child<StrictCounter> child = a.startChild(bound("x", "a"));
    runsOn(a, "x", "a");
    StrictCounter.ACTIONS.put("x", () -> a.move("x", "b"));
    child.within(SOON).run(StrictCounter::act);
    runsOn(a, "x", "b");
  }

  @Test
  void a_move_by_the_work_loop_of_the_child_returns_normally_although_the_loop_is_interrupted() {
    ClusterSupervisor a = start("a", selfMovers());
    ClusterSupervisor b = start("b", selfMovers());
    awaitCluster(a, b);
    CompletableFuture<Boolean> returned = new CompletableFuture<>();
    StrictCounter.ACTIONS.put("x", () -> {
      try {
        a.move("x", "b");
        returned.complete(true);
      } catch (RuntimeException failed) {
        returned.completeExceptionally(failed);
      }
    });
    a.startChild(ChildSpec.of(SelfMover.class).named("x").onNode("a").build());
    assertThat(returned).succeedsWithin(SOON);
    runsOn(a, "x", "b");
  }

  @Test
  void a_child_of_a_named_supervisor_moves() {
    ClusterSupervisor a = nodes.start("a", Map.of("orders", Optional.empty()), counters());
    ClusterSupervisor b = nodes.start("b", Map.of("orders", Optional.empty()), counters());
    awaitCluster(a, b);
    Supervisor orders = a.named("orders");
    orders.startChild(counter("x"));
    orders.move("x", "b");
    runsOn(orders, "x", "b");
    orders.move("x", "a");
    runsOn(b.named("orders"), "x", "a");
    assertThatThrownBy(() -> a.move("x", "b")).isInstanceOf(NoSuchChildException.class);
  }

  @Test
  void an_impossible_move_is_refused_with_advice() {
    PlacementOptions eligible = new PlacementOptions(Set.of("big"), Set.of("a", "b"));
    ClusterSupervisor a = nodes.start("a", eligible, counters(), guards());
    ClusterSupervisor b = nodes.start("b", eligible, counters(), guards());
    ClusterSupervisor c = nodes.start("c", eligible, counters(), guards());
    awaitCluster(a, b, c);
    a.startChild(counter("x"));
    a.startChild(ChildSpec.of(StrictCounter.class).named("only").onlyOn("a").build());
    a.startChild(ChildSpec.of(StrictCounter.class).named("big").withLabel("big").build());
    a.startChild(ChildSpec.of(StrictCounter.class).named("near").nearTo("big").build());
    assertRefused(a, "nobody", "b", NoSuchChildException.class, "nobody");
    assertRefused(a, "x", "nowhere", IllegalArgumentException.class, "SUPV00056", "nowhere");
    assertRefused(a, "x", "c", IllegalArgumentException.class, "SUPV00057", "a,b");
    assertRefused(a, "guard@a", "b", IllegalArgumentException.class, "SUPV00059");
    assertRefused(a, "only", "b", IllegalArgumentException.class, "SUPV00060");
    assertRefused(a, "big", "b", IllegalArgumentException.class, "SUPV00060");
    assertRefused(a, "near", "b", IllegalArgumentException.class, "SUPV00060");
    a.startChild(ChildSpec.of(StrictCounter.class).named("beside").nearTo("x").build());
    assertRefused(a, "x", "b", IllegalArgumentException.class, "SUPV00061", "beside");
    a.terminateChild("beside");
    a.terminateChild("only");
    var _ = b.drain();
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertRefused(a, "x", "b", IllegalArgumentException.class, "SUPV00058", "resume"));
    a.terminateChild("x");
    assertRefused(a, "x", "a", NoSuchChildException.class, "x");
    b.resume();
    b.close();
    await().atMost(SOON).until(() -> a.nodes().size() == 2);
    assertRefused(a, "big", "b", IllegalArgumentException.class, "SUPV00060");
  }

  private static void assertRefused(
      Supervisor asked, String child, String node, Class<?> type, String... words) {
    assertThatThrownBy(() -> asked.move(child, node))
        .isInstanceOf(type)
        .hasMessageContainingAll(words);
  }

  private ClusterSupervisor start(String name) {
    return start(name, counters());
  }

  private ClusterSupervisor start(String name, SupervisedBean bean) {
    return nodes.start(name, PlacementOptions.defaults(), bean);
  }

  private static void awaitCluster(ClusterSupervisor... all) {
    await()
        .atMost(SOON)
        .until(() -> List.of(all).stream().allMatch(node -> node.nodes().size() == all.length));
  }

  private static void runsOn(Supervisor asked, String child, String node) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(asked.whereIs(child)).map(ClusterNode::name).contains(node));
  }

  private static ChildSpec<StrictCounter> counter(String name) {
    return ChildSpec.of(StrictCounter.class).named(name).build();
  }

  private static ChildSpec<StrictCounter> bound(String name, String node) {
    return ChildSpec.of(StrictCounter.class).named(name).onNode(node).build();
  }

  private SupervisedBean counters() {
    return bean("counter", 1, false);
  }

  private static SupervisedBean selfMovers() {
    InstanceFactory factory =
        self -> InstanceFactory.of(() -> new SelfMover(self)).create(self);
    return new SupervisedBean("wanderer", SelfMover.class, 1, false, false, factory);
  }

  private SupervisedBean many() {
    return bean("many", 3, true);
  }

  private static SupervisedBean guards() {
    return new SupervisedBean("guard", Guard.class, 1, true, true, InstanceFactory.of(Guard::new));
  }

  private SupervisedBean bean(String name, int instances, boolean autoStart) {
    InstanceFactory factory =
        self -> InstanceFactory.of(() -> new StrictCounter(self, released)).create(self);
    return BeanBuilder.from(
            new SupervisedBean(name, StrictCounter.class, instances, false, autoStart, factory))
        .withState(StateRules.of(
                StrictCounter.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
            .orElseThrow())
        .build();
  }

  private static List<Integer> sequence(int size) {
    List<Integer> numbers = new ArrayList<>();
    for (int number = 1; number <= size; number++) {
      numbers.add(number);
    }
    return numbers;
  }

  /** Calls one child repeatedly. */
  private static final class Caller {

    private final Child<StrictCounter> child;
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile int made;

    Caller(Child<StrictCounter> child) {
      this.child = child;
    }

    List<Integer> call() {
      List<Integer> answers = new ArrayList<>();
      while (!ended.get()) {
        int number = made + 1;
        answers.add(child.within(SOON).call(counter -> counter.next(number)));
        made = number;
      }
      return answers;
    }

    int made() {
      return made;
    }

    void end() {
      ended.set(true);
    }
  }

  /** Runs its action once, then blocks until it is stopped. */
  static class SelfMover {

    private final ChildContext self;

    SelfMover(ChildContext self) {
      this.self = self;
    }

    @Run
    void roam() throws InterruptedException {
      Runnable what = StrictCounter.ACTIONS.remove(self.name());
      if (what != null) {
        what.run();
      }
      new CountDownLatch(1).await();
    }
  }
}
