package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Token;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.testing.StrictCounter;
import io.supervised.engine.testing.TestNodes;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a store, children outlive the cluster. */
@Tag("proves:store")
@Tag("nodes")
class StoredChildrenTest {

  private static final int CHILDREN = 40;

  @TempDir
  private Path directory;

  private final TestNodes nodes = new TestNodes("stored-children-test");
  private final CountDownLatch released = new CountDownLatch(1);

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void children_recover_with_their_states_and_higher_tokens_after_all_nodes_crash(
      boolean distributed) {
    ClusterSupervisor a = start("a", distributed);
    ClusterSupervisor b = start("b", distributed);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    names()
        .forEach(
            name -> a.startChild(ChildSpec.of(StrictCounter.class).named(name).build()));
    names().forEach(name -> b.child(StrictCounter.class, name).run(counter -> counter.next(1)));
    a.terminateChild("counter-0");
    Map<String, Token> tokens = tokens(b);
    FaultInjection.crash(a);
    FaultInjection.crash(b);
    ClusterSupervisor next = start("b", distributed);
    names().stream().skip(1).forEach(name -> {
      Child<StrictCounter> child = next.child(StrictCounter.class, name).within(SOON);
      int second = child.call(counter -> counter.next(2));
      assertThat(second).isEqualTo(2);
    });
    assertThat(tokens(next))
        .hasSize(CHILDREN - 1)
        .allSatisfy((name, token) -> assertThat(token).isGreaterThan(tokens.get(name)));
  }

  @Test
  void children_that_only_one_node_has_stored_recover_when_it_joins_a_running_cluster() {
    ClusterSupervisor first = start("first", "disk-1", false);
    names()
        .forEach(name ->
            first.startChild(ChildSpec.of(StrictCounter.class).named(name).build()));
    FaultInjection.crash(first);
    ClusterSupervisor other = start("other", "disk-2", false);
    assertThat(other.children()).isEmpty();
    start("first", "disk-1", false);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(tokens(other)).containsOnlyKeys(names().toArray(String[]::new)));
  }

  private static Map<String, Token> tokens(ClusterSupervisor node) {
    return node.children().stream()
        .collect(Collectors.toMap(child -> child.name(), child -> child.token()));
  }

  private static List<String> names() {
    return IntStream.range(0, CHILDREN).mapToObj(number -> "counter-" + number).toList();
  }

  private ClusterSupervisor start(String name, boolean distributed) {
    return start(name, "disk", distributed);
  }

  private ClusterSupervisor start(String name, String disk, boolean distributed) {
    ClusterOptions usual = nodes.options();
    ClusterOptions options = new ClusterOptions(
        usual.name(), usual.discovery(), usual.segments(), distributed, usual.startTimeout());
    Store store =
        Store.in(directory.resolve(disk), usual.name(), usual.segments(), false, Clock.systemUTC());
    SupervisedBean counters = BeanBuilder.from(new SupervisedBean(
            "counter",
            StrictCounter.class,
            1,
            false,
            false,
            self -> InstanceFactory.of(() -> new StrictCounter(self, released)).create(self)))
        .withState(StateRules.of(
                StrictCounter.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
            .orElseThrow())
        .build();
    Configuration configuration = nodes.configuration();
    return nodes.start(configuration.in(options.with(store)).named(name), counters);
  }
}
