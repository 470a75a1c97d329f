package io.supervised.engine.segment.group;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Strategy;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.GroupPosition;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.Policies;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.RebalanceOptions;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A group whose children flush to their predecessors when they stop, while nodes shut down. */
@Tag("proves:groups")
class GroupShutdownTest {

  private static final List<String> ALL = List.of("reader", "parser", "writer");

  private final TestNodes nodes = new TestNodes("group-shutdown");
  private final List<ClusterSupervisor> running = new ArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private PlacementOptions placement = PlacementOptions.defaults();

  static class Stage {

    String take() {
      return "taken";
    }
  }

  static class Reader extends Stage {}

  static class Parser extends Stage {}

  static class Writer extends Stage {}

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @ParameterizedTest
  @EnumSource(Strategy.class)
  void the_last_node_stops_a_group_in_reverse_order(Strategy strategy) {
    start(strategy, "a");
    running.get(0).close();
    assertThat(log).containsExactly("-writer", "-parser", "-reader");
  }

  @Test
  @Tag("nodes")
  void nodes_that_stop_together_let_each_child_reach_its_predecessor() {
    start(Strategy.REST_FOR_ONE, "a", "b", "c");
    assertThat(ALL.stream().map(this::ownerOf).distinct()).hasSizeGreaterThan(1);
    running.stream()
        .map(node -> CompletableFuture.runAsync(node::close, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
    // A child may still move to a node that has not begun to stop, and so stop twice.
    assertThat(log).containsOnly("-writer", "-parser", "-reader").endsWith("-reader");
  }

  @Test
  @Tag("nodes")
  void a_node_with_a_successor_waits_for_no_later_child_of_another_node() {
    start(Strategy.ONE_FOR_ALL, "a", "b", "c");
    ClusterSupervisor leaving = ownerOf("reader");
    List<String> moving =
        ALL.stream().filter(child -> ownerOf(child).equals(leaving)).toList();
    assertThat(moving).isNotEqualTo(ALL);
    leaving.close();
    running.remove(leaving);
    await().atMost(SOON).until(() -> TestNodes.areSettled(running, ALL));
    assertThat(log)
        .containsExactlyInAnyOrderElementsOf(
            moving.stream().map(child -> "-" + child).toList());
  }

  @Test
  @Tag("nodes")
  void a_group_that_no_other_node_may_run_stops_in_reverse_order() {
    placement = new PlacementOptions(Set.of(), Set.of("a"));
    start(Strategy.REST_FOR_ONE, "a", "b");
    running.get(0).close();
    assertThat(log).containsExactly("-writer", "-parser", "-reader");
  }

  @Test
  void a_child_that_does_not_stop_delays_the_earlier_ones_only_until_the_time_limit() {
    CompletableFuture<Boolean> readerStopped = new CompletableFuture<>();
    running.add(nodes.start(
        withShortLimits(nodes.configuration()),
        stage("reader", new Reader(), Strategy.ONE_FOR_ONE, () -> readerStopped.complete(true)),
        stage("parser", new Parser(), Strategy.ONE_FOR_ONE, readerStopped::join),
        stage("writer", new Writer(), Strategy.ONE_FOR_ONE, readerStopped::join)));
    await().atMost(SOON).until(() -> TestNodes.areSettled(running, ALL));
    LogCapture logged = new LogCapture();
    try {
      running.get(0).close();
      assertThat(logged.with("SUPV08840")).singleElement().asString().contains("reader");
    } finally {
      logged.close();
    }
    assertThat(log).contains("-reader");
  }

  private static Configuration withShortLimits(Configuration usual) {
    return new Configuration(
        usual.cluster(),
        usual.ownership(),
        usual.calls(),
        usual.placement(),
        new RebalanceOptions(1, Duration.ZERO, Duration.ZERO, Duration.ZERO),
        usual.supervision(),
        usual.supervisors(),
        usual.nodeName(),
        Duration.ofMillis(300),
        usual.admin());
  }

  private ClusterSupervisor ownerOf(String child) {
    return running.stream()
        .filter(node -> node.whereIs(child).filter(node.localNode()::equals).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private void start(Strategy strategy, String... names) {
    for (String name : names) {
      AtomicReference<ClusterSupervisor> self = new AtomicReference<>();
      self.set(nodes.start(
          name,
          placement,
          stage("reader", new Reader(), strategy, () -> {}),
          stage("parser", new Parser(), strategy, () -> flush(self, Reader.class, "reader")),
          stage("writer", new Writer(), strategy, () -> flush(self, Parser.class, "parser"))));
      running.add(self.get());
    }
    await().atMost(SOON).until(() -> TestNodes.areSettled(running, ALL));
    log.clear();
  }

  private void flush(
      AtomicReference<ClusterSupervisor> node, Class<? extends Stage> type, String to) {
    try {
      var _ = requireNonNull(node.get()).child(type, to).call(Stage::take);
    } catch (RuntimeException failure) {
      log.add("no flush to " + to + ": " + failure);
    }
  }

  private SupervisedBean stage(String name, Stage stage, Strategy strategy, Runnable preDestroy) {
    Instance instance = new Instance() {
      @Override
      public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
          throws IllegalAccessException, InvocationTargetException {
        return method.invoke(stage, arguments);
      }

      @Override
      public void destroy() {
        preDestroy.run();
        log.add("-" + name);
      }
    };
    return BeanBuilder.from(SupervisedBean.of(name, stage.getClass(), context -> instance))
        .withPolicy(Policies.withGroupPosition(
            TestNodes.THREE_RESTARTS, new GroupPosition("pipeline", strategy, ALL.indexOf(name))))
        .build();
  }
}
