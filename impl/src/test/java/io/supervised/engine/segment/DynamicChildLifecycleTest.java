package io.supervised.engine.segment;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Explanation;
import io.supervised.Explanation.Move;
import io.supervised.Restart;
import io.supervised.StartResult.Started;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.testing.Desk;
import io.supervised.engine.testing.TestNodes;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lifecycle of dynamically started children when they exit and when nodes join and leave, on real nodes in one JVM. */
@Tag("proves:operations")
@Tag("nodes")
class DynamicChildLifecycleTest {

  private final TestNodes nodes = new TestNodes("lives-test");

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  private ClusterSupervisor start(String name) {
    return nodes.start(name, Desk.BEAN, WorkLoopBean.BEAN);
  }

  private static ChildSpec.Builder<WorkLoopBean> worker(String name, String end, int times) {
    return ChildSpec.of(WorkLoopBean.class).named(name).argument(end).argument(times);
  }

  private static ChildSpec<Desk> desk(String name) {
    return ChildSpec.of(Desk.class).named(name).argument("EUR").build();
  }

  private static void runsOn(ClusterSupervisor asked, String child, String node) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(asked.whereIs(child)).map(ClusterNode::name).contains(node));
  }

  @Test
  void a_transient_child_terminates_when_its_work_returns_and_restarts_when_it_fails() {
    ClusterSupervisor a = start("a");
    a.startChild(
        worker("done", WorkLoopBean.RETURNS, 1).restart(Restart.TRANSIENT).build());
    a.startChild(
        worker("failed", WorkLoopBean.FAILS, 1).restart(Restart.TRANSIENT).build());
    await().atMost(SOON).until(() -> a.find("done").isEmpty());
    await().atMost(SOON).until(() -> WorkLoopBean.starts("failed") == 2);
    runsOn(a, "failed", "a");
    assertThat(WorkLoopBean.starts("done")).isEqualTo(1);
    assertThat(a.terminateChild("done")).isFalse();
  }

  @Test
  void a_temporary_child_terminates_when_it_fails_or_its_node_dies() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    await().atMost(SOON).until(() -> a.nodes().size() == 2);
    a.startChild(
        worker("brief", WorkLoopBean.FAILS, 1).restart(Restart.TEMPORARY).build());
    await().atMost(SOON).until(() -> a.find("brief").isEmpty());
    assertThat(WorkLoopBean.starts("brief")).isEqualTo(1);
    a.startChild(worker("fragile", WorkLoopBean.FAILS, 0)
        .restart(Restart.TEMPORARY)
        .onNode("b")
        .build());
    a.startChild(worker("sturdy", WorkLoopBean.FAILS, 0).onNode("b").build());
    runsOn(a, "fragile", "b");
    runsOn(a, "sturdy", "b");
    int starts = WorkLoopBean.starts("fragile");
    FaultInjection.crash(b);
    runsOn(a, "sturdy", "a");
    await().atMost(SOON).until(() -> a.find("fragile").isEmpty());
    assertThat(WorkLoopBean.starts("fragile")).isEqualTo(starts);
  }

  @Test
  void the_child_info_matches_the_context_of_the_child() {
    Instant before = Instant.now().minusSeconds(1);
    ClusterSupervisor a = start("a");
    Child<WorkLoopBean> child =
        a.startChild(worker("told-of", WorkLoopBean.FAILS, 0).build());
    runsOn(a, "told-of", "a");
    String token = child.call(WorkLoopBean::token);
    ChildInfo info = a.find("told-of").orElseThrow();
    assertThat(info.token()).hasToString(token);
    assertThat(info.since()).isBetween(before, Instant.now().plusSeconds(1));
  }

  @Test
  void the_restart_count_survives_a_move() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    await().atMost(SOON).until(() -> a.nodes().size() == 2);
    a.startChild(worker("moved", WorkLoopBean.FAILS, 2).onNode("b").build());
    await().atMost(SOON).until(() -> WorkLoopBean.starts("moved") >= 3); // it may start on a
    runsOn(a, "moved", "b");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(a.find("moved")).map(ChildInfo::restarts).contains(2L));
    b.close();
    runsOn(a, "moved", "a");
    assertThat(a.find("moved")).map(ChildInfo::restarts).contains(2L);
  }

  @Test
  void a_new_node_knows_all_earlier_starts_and_terminations() {
    ClusterSupervisor a = start("a");
    List<ChildSpec<Desk>> specs =
        IntStream.range(0, 40).mapToObj(number -> desk("desk-" + number)).toList();
    assertThat(a.startChildren(specs)).allMatch(Started.class::isInstance);
    for (int number = 0; number < 40; number += 2) {
      a.terminateChild("desk-" + number);
    }
    ClusterSupervisor b = start("b");
    assertThat(b.children()).hasSize(20);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(b.children())
            .hasSize(20)
            .allMatch(child -> child.state() == ChildState.ACTIVE)
            .anyMatch(child -> child.node().name().equals("b")));
    a.close();
    await().atMost(SOON).until(() -> b.localChildren().size() == 20);
    assertThat(b.localChildren()).contains("desk-1").doesNotContain("desk-0");
  }

  @Test
  void an_explanation_lists_the_last_eight_moves() {
    ClusterSupervisor a = start("a");
    a.startChild(
        ChildSpec.of(Desk.class).named("desk").argument("EUR").onNode("b").build());
    runsOn(a, "desk", "a");
    for (int times = 0; times < 5; times++) {
      ClusterSupervisor b = start("b");
      runsOn(a, "desk", "b");
      b.close();
      runsOn(a, "desk", "a");
    }
    Explanation explanation = a.explain("desk");
    assertThat(explanation.moves()).hasSize(8).extracting(Move::at).isSorted();
    assertThat(explanation.moves())
        .extracting(move -> move.to().map(ClusterNode::name).orElse("-"))
        .contains("b")
        .endsWith("a");
  }

  @Test
  void an_ineligible_node_joins_and_gets_no_children() {
    PlacementOptions onlyOnA = new PlacementOptions(Set.of(), Set.of("a"));
    ClusterSupervisor a = nodes.start("a", onlyOnA, Desk.BEAN);
    List<ChildSpec<Desk>> specs =
        IntStream.range(0, 20).mapToObj(number -> desk("desk-" + number)).toList();
    a.startChildren(specs);
    await().atMost(SOON).until(() -> a.localChildren().size() == 20);
    List<String> tokens = tokens(a);
    ClusterSupervisor b = nodes.start("b", onlyOnA, Desk.BEAN);
    b.startChild(desk("desk-20"));
    await().atMost(SOON).until(() -> a.localChildren().size() == 21);
    assertThat(b.localChildren()).isEmpty();
    assertThat(tokens(a)).containsAll(tokens);
  }

  private static List<String> tokens(ClusterSupervisor node) {
    return node.children().stream()
        .map(child -> child.name() + " " + child.token())
        .toList();
  }

  @Test
  void pins_outlive_the_death_and_return_of_their_node_and_the_death_of_another() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    ClusterSupervisor c = start("c");
    await().atMost(SOON).until(() -> a.nodes().size() == 3);
    a.startChild(worker("prefers", WorkLoopBean.FAILS, 0).onNode("b").build());
    a.startChild(worker("insists", WorkLoopBean.FAILS, 0).onlyOn("b").build());
    runsOn(a, "prefers", "b");
    runsOn(a, "insists", "b");
    FaultInjection.crash(b);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(a.whereIs("prefers"))
            .map(ClusterNode::name)
            .hasValueSatisfying(name -> assertThat(name).isIn("a", "c")));
    assertThat(a.find("insists")).map(ChildInfo::state).contains(ChildState.MOVING);
    start("b");
    runsOn(a, "prefers", "b");
    runsOn(a, "insists", "b");
    List<String> tokens = tokens(a);
    FaultInjection.crash(c);
    await().atMost(SOON).until(() -> a.nodes().size() == 2);
    runsOn(a, "prefers", "b");
    runsOn(a, "insists", "b");
    assertThat(tokens(a)).isEqualTo(tokens);
  }

  @Test
  void
      with_a_distributed_registry_started_children_are_found_called_and_terminated_from_any_node() {
    ClusterOptions usual = nodes.options();
    ClusterOptions distributed =
        new ClusterOptions(usual.name(), usual.discovery(), 64, true, usual.startTimeout());
    List<ClusterSupervisor> all = List.of("a", "b", "c").stream()
        .map(name -> nodes.start(name, distributed, SupervisorListener.NONE, Desk.BEAN))
        .toList();
    await().atMost(SOON).until(() -> all.stream().allMatch(node -> node.nodes().size() == 3));
    List<ChildSpec<Desk>> specs =
        IntStream.range(0, 30).mapToObj(number -> desk("desk-" + number)).toList();
    assertThat(all.get(0).startChildren(specs)).allMatch(Started.class::isInstance);
    all.get(1).terminateChild("desk-7");
    for (ClusterSupervisor node : all) {
      for (int number : new int[] {0, 8, 29}) {
        String name = node.child(Desk.class, "desk-" + number).call(Desk::name);
        assertThat(name).isEqualTo("desk-" + number);
      }
      assertThat(node.countChildren()).isEqualTo(29);
      assertThat(node.specOf("desk-0")).contains(desk("desk-0"));
      assertThat(node.find("desk-7")).isEmpty();
    }
    FaultInjection.crash(all.get(2));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(all.get(0).children())
            .hasSize(29)
            .allMatch(child -> child.state() == ChildState.ACTIVE)
            .noneMatch(child -> child.node().name().equals("c")));
  }
}
