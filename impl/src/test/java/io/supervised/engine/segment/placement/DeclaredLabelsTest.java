package io.supervised.engine.segment.placement;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.NotExecutedException;
import io.supervised.Strategy;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.GroupPosition;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.Policies;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.Configurations;
import io.supervised.engine.testing.Desk;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Beans that require or prefer node labels, on real nodes in one JVM. */
@Tag("proves:placement")
@Tag("nodes")
class DeclaredLabelsTest {

  private static final String RENDERER = "renderer";
  private static final String PROBLEM = "labels-unmatched";
  private static final BeanPolicy GPU = requiring("gpu");

  private final TestNodes nodes = new TestNodes("declared-labels-test");
  private final LogCapture log = new LogCapture();

  /** The node of each instance of a renderer. */
  private final List<String> instances = new CopyOnWriteArrayList<>();

  public static class Renderer {
    @Keep
    int frames;

    public int render() {
      return ++frames;
    }
  }

  @AfterEach
  void stop_all() {
    nodes.close();
    log.close();
  }

  private static BeanPolicy requiring(String... labels) {
    return Policies.withLabels(new NodeLabels(Set.of(labels), Set.of()));
  }

  private SupervisedBean renderer(String node, BeanPolicy policy) {
    InstanceFactory factory = InstanceFactory.of(() -> {
      instances.add(node);
      return new Renderer();
    });
    return BeanBuilder.from(SupervisedBean.of(RENDERER, Renderer.class, factory))
        .withPolicy(policy)
        .withState(
            StateRules.of(Renderer.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
                .orElseThrow())
        .build();
  }

  private Configuration node(String name, String... labels) {
    return Configurations.with(
            nodes.configuration(), new PlacementOptions(Set.of(labels), Set.of()))
        .named(name);
  }

  private ClusterSupervisor start(String name, BeanPolicy policy, String... labels) {
    return nodes.start(node(name, labels), renderer(name, policy), Desk.BEAN);
  }

  private static int render(ClusterSupervisor node) {
    return node.child(Renderer.class, RENDERER).within(SOON).call(Renderer::render);
  }

  private static void runsOn(ClusterSupervisor asked, String child, String node) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(asked.whereIs(child)).map(ClusterNode::name).contains(node));
  }

  private static Map<String, Long> problems(ClusterSupervisor node) {
    return node.problems().affectedByKind();
  }

  private static ChildSpec.Builder<Desk> desk(String name) {
    return ChildSpec.of(Desk.class).named(name).argument("EUR");
  }

  @Test
  @Tag("gate")
  void a_singleton_waits_for_a_node_with_its_labels_and_says_why() {
    BeanPolicy pinned = Policies.withRebalance(GPU, RebalanceRule.parse("never").orElseThrow());
    ClusterSupervisor a = start("a", pinned, "ssd");
    await().atMost(SOON).untilAsserted(() -> assertThat(problems(a)).containsEntry(PROBLEM, 1L));
    assertThat(log.with("SUPV08820")).singleElement().asString().contains("'gpu'", RENDERER);
    assertThat(a.explain(RENDERER).candidates()).isEmpty();
    assertThat(a.explain(RENDERER).why()).contains("no member may run it", "'gpu'");
    assertThat(a.find(RENDERER)).map(ChildInfo::state).contains(ChildState.MOVING);
    assertThatThrownBy(() ->
            a.child(Renderer.class, RENDERER).within(Duration.ofMillis(200)).call(Renderer::render))
        .isInstanceOf(NotExecutedException.class);

    ClusterSupervisor b = start("b", pinned, "gpu");
    assertThat(render(a)).isEqualTo(1);
    await().atMost(SOON).untilAsserted(() -> assertThat(problems(a)).doesNotContainKey(PROBLEM));
    assertThat(a.specOf(RENDERER).orElseThrow().constraint()).isEmpty();
    assertThatThrownBy(() -> a.move(RENDERER, "a")).isInstanceOf(IllegalArgumentException.class);

    FaultInjection.crash(b);
    await().atMost(SOON).untilAsserted(() -> assertThat(problems(a)).containsKey(PROBLEM));
    start("c", pinned, "gpu");
    assertThat(render(a)).isEqualTo(2);
    assertThat(instances).containsExactly("b", "c");
  }

  @Test
  void a_drained_node_keeps_the_singleton_until_another_has_the_labels() {
    ClusterSupervisor a = start("a", GPU, "gpu");
    ClusterSupervisor b = start("b", GPU);
    assertThat(render(b)).isEqualTo(1);
    assertThat(a.drain()).succeedsWithin(SOON);
    assertThat(render(b)).isEqualTo(2);
    start("c", GPU, "gpu");
    runsOn(b, RENDERER, "c");
    assertThat(render(b)).isEqualTo(3);
    assertThat(instances).containsExactly("a", "c");
  }

  @Test
  void a_singleton_runs_on_the_node_with_the_most_preferred_labels() {
    BeanPolicy policy = Policies.withLabels(new NodeLabels(Set.of(), Set.of("ssd", "east")));
    ClusterSupervisor a = start("a", policy);
    assertThat(render(a)).isEqualTo(1);
    ClusterSupervisor b = start("b", policy, "ssd");
    runsOn(a, RENDERER, "b");
    ClusterSupervisor c = start("c", policy, "ssd", "east");
    runsOn(a, RENDERER, "c");
    assertThat(c.drain()).succeedsWithin(SOON);
    runsOn(a, RENDERER, "b");
    b.close();
    runsOn(a, RENDERER, "a");
    assertThat(render(a)).isEqualTo(2);
    assertThat(log.with("SUPV0882")).isEmpty();
  }

  @Test
  void releases_add_change_and_remove_labels_and_the_singleton_keeps_its_state_and_neighbours() {
    ClusterSupervisor first = start("first", BeanPolicy.DEFAULT);
    assertThat(render(first)).isEqualTo(1);
    first.startChild(desk("near").nearTo(RENDERER).build());
    first.startChild(desk("nearer").nearTo("near").build());

    // The old release runs the child until a node of the new one can.
    ClusterSupervisor plain = start("plain", GPU);
    assertThat(first.drain()).succeedsWithin(SOON);
    assertThat(render(plain)).isEqualTo(2);
    ClusterSupervisor gpu = start("gpu", GPU, "gpu");
    first.close();
    Stream.of(RENDERER, "near", "nearer").forEach(child -> runsOn(plain, child, "gpu"));
    assertThat(render(plain)).isEqualTo(3);

    ClusterSupervisor tpu = start("tpu", requiring("tpu"), "tpu");
    gpu.close();
    runsOn(plain, RENDERER, "tpu");
    assertThat(render(plain)).isEqualTo(4);

    ClusterSupervisor last = start("last", BeanPolicy.DEFAULT);
    plain.close();
    tpu.close();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(last.explain(RENDERER).segment())
            .isLessThan(nodes.options().segments()));
    assertThat(render(last)).isEqualTo(5);
    assertThat(last.explain("nearer").segment())
        .isEqualTo(last.explain(RENDERER).segment());
    runsOn(last, "nearer", "last");
    assertThat(instances).doesNotContain("plain");
  }

  @Test
  void a_child_that_starts_near_the_singleton_at_once_follows_it() {
    ClusterSupervisor a = start("a", GPU);
    a.startChild(desk("near").nearTo(RENDERER).build());
    assertThat(a.explain("near").why()).contains("'gpu'");
    start("b", GPU, "gpu");
    runsOn(a, RENDERER, "b");
    runsOn(a, "near", "b");
  }

  @Test
  void the_labels_hold_for_all_instances_and_for_started_children() {
    ClusterSupervisor a = nodes.start(
        node("a"), BeanBuilder.from(renderer("a", GPU)).withInstances(4).build());
    nodes.start(
        node("b", "gpu"), BeanBuilder.from(renderer("b", GPU)).withInstances(4).build());
    ChildSpec<Renderer> extra = ChildSpec.of(Renderer.class).named("extra").build();
    a.startChild(extra);
    Stream.of("renderer-0", "renderer-1", "renderer-2", "renderer-3", "extra")
        .forEach(child -> runsOn(a, child, "b"));
    int frames = a.startChild(extra).call(Renderer::render);
    assertThat(frames).isEqualTo(1);

    a.startChild(ChildSpec.of(Renderer.class).named("chosen").onNode("b").build());
    runsOn(a, "chosen", "b");
    assertThatThrownBy(() -> a.move("chosen", "a")).hasMessageContaining("SUPV08824");
    a.startChild(ChildSpec.of(Renderer.class).named("bound").onlyOn("a").build());
    await().atMost(SOON).until(() -> !log.with("SUPV08821").isEmpty());
    assertThat(instances).containsOnly("b").hasSize(6);
  }

  @Test
  void a_group_waits_for_its_labelled_child() {
    ClusterSupervisor a = nodes.start(node("a"), group("a"));
    await().atMost(SOON).untilAsserted(() -> assertThat(problems(a)).containsKey(PROBLEM));
    assertThat(a.localChildren()).isEmpty();
    ClusterSupervisor b = nodes.start(node("b", "gpu"), group("b"));
    runsOn(a, RENDERER, "b");
    await().atMost(SOON).until(() -> a.whereIs("encoder").isPresent());
    b.close();
    nodes.start(node("c", "gpu"), group("c"));
    runsOn(a, RENDERER, "c");
    await().atMost(SOON).until(() -> a.whereIs("encoder").isPresent());
  }

  private SupervisedBean[] group(String node) {
    return new SupervisedBean[] {
      renderer(node, Policies.withGroupPosition(GPU, position(0))),
      BeanBuilder.from(
              SupervisedBean.of("encoder", Encoder.class, InstanceFactory.of(Encoder::new)))
          .withPolicy(Policies.withGroupPosition(BeanPolicy.DEFAULT, position(1)))
          .build()
    };
  }

  public static class Encoder {}

  private static GroupPosition position(int order) {
    return new GroupPosition("video", Strategy.REST_FOR_ONE, order);
  }

  @Test
  void a_move_that_the_cluster_refuses_is_reported() {
    ClusterSupervisor old = start("old", BeanPolicy.DEFAULT);
    for (int group = 0; group < PlacementGroups.MAX_GROUPS; group++) {
      old.startChild(desk("desk-" + group).withLabel("label-" + group).build());
    }
    ClusterSupervisor next = start("next", GPU, "gpu");
    old.close();
    await().atMost(SOON).untilAsserted(() -> assertThat(problems(next)).containsKey(PROBLEM));
    assertThat(log.with("SUPV08822")).hasSize(1);
  }
}
