package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.infinispan.lifecycle.ComponentStatus;
import org.infinispan.manager.EmbeddedCacheManager;
import org.jgroups.fork.ForkChannel;
import org.jgroups.protocols.FRAG2;
import org.jgroups.stack.ProtocolStack;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that keep their data in an application's cache managers, and leave those unchanged. */
@Tag("proves:own-grid")
@Tag("nodes")
class ApplicationGridTest {

  private static final int PORT = TestPorts.draw();
  private static final SupervisedBean NAMED = BeanBuilder.from(SupervisedBean.of(
          "named",
          Named.class,
          self -> InstanceFactory.of(() -> new Named(self)).create(self)))
      .withInstances(12)
      .build();

  private final TestNodes nodes = new TestNodes("given-test");
  private final List<ApplicationGrid> grids = new ArrayList<>(ApplicationGrid.clusterOf(PORT, 2));

  @AfterEach
  void stop_all() {
    nodes.close();
    grids.forEach(ApplicationGrid::close);
  }

  private ClusterSupervisor start(String name, ClusterOptions options) {
    return nodes.start(name, options, SupervisorListener.NONE, NAMED);
  }

  private ClusterSupervisor start(String name, ApplicationGrid grid) {
    return start(name, grid.applyTo(nodes.options()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void children_run_are_called_and_move_and_the_application_keeps_its_data(boolean distributed) {
    ClusterOptions usual = nodes.options();
    ClusterOptions options = new ClusterOptions(
        usual.name(), usual.discovery(), usual.segments(), distributed, usual.startTimeout());
    grids.get(0).stock().put("nails", "many");
    ClusterSupervisor a = start("a", grids.get(0).applyTo(options));
    ClusterSupervisor b = start("b", grids.get(1).applyTo(options));
    awaitHealthy(12, a, b);
    b.startChild(ChildSpec.of(Named.class).named("later").build());
    awaitHealthy(13, a, b);
    a.close();
    awaitHealthy(13, b);
    grids.get(1).stock().put("screws", "few");
    assertThat(grids).allSatisfy(grid -> {
      assertThat(grid.manager().getStatus()).isEqualTo(ComponentStatus.RUNNING);
      assertThat(grid.stock()).containsEntry("nails", "many").containsEntry("screws", "few");
    });
    assertThat(engineCaches(0)).isEmpty();
    assertThat(engineCaches(1)).containsExactly("supervised.children.given-test");
  }

  @Test
  void a_closed_or_crashed_node_restarts_on_the_same_manager() {
    ClusterSupervisor a = start("a", grids.get(0));
    ClusterSupervisor b = start("b", grids.get(1));
    awaitHealthy(12, a, b);
    for (int round = 0; round < 2; round++) {
      b.close();
      awaitHealthy(12, a);
      b.start();
      awaitHealthy(12, a, b);
      FaultInjection.crash(a);
      awaitHealthy(12, b);
      a.start();
      awaitHealthy(12, a, b);
    }
  }

  @Test
  @Tag("gate")
  void the_last_node_leaves_nothing_behind_and_the_next_cluster_starts_empty() {
    ClusterSupervisor a = start("a", grids.get(0));
    a.startChild(ChildSpec.of(Named.class).named("later").build());
    a.close();
    assertThat(engineCaches(0)).isEmpty();
    a.start();
    awaitHealthy(12, a);
  }

  @Test
  void two_clusters_on_one_manager_are_isolated() {
    ClusterOptions options = nodes.options();
    ClusterOptions other = new ClusterOptions(
        "other", options.discovery(), options.segments(), false, options.startTimeout());
    ClusterSupervisor a = start("a", grids.get(0));
    ClusterSupervisor b = start("b", grids.get(0).applyTo(other));
    awaitHealthy(12, a);
    awaitHealthy(12, b);
    a.close();
    b.startChild(ChildSpec.of(Named.class).named("later").build());
    awaitHealthy(13, b);
  }

  @Test
  void two_nodes_of_a_cluster_cannot_share_a_manager() {
    ClusterSupervisor a = start("a", grids.get(0));
    assertRefused("b", grids.get(0).applyTo(nodes.options()), "SUPV00213", "given-test");
    awaitHealthy(12, a);
  }

  @Test
  void a_node_with_a_grid_of_its_own_is_refused_by_one_that_was_given_a_grid() {
    ClusterSupervisor a = start("a", grids.get(0));
    assertRefused(
        "b",
        nodes.options(),
        "SUPV00020",
        "replicated here and replicated in the @DataGrid of cluster 'acme' there");
    awaitHealthy(12, a);
  }

  @Test
  void a_node_that_was_given_a_grid_is_refused_by_one_with_a_grid_of_its_own() {
    ClusterSupervisor a = start("a", nodes.options());
    assertRefused(
        "b",
        grids.get(0).applyTo(nodes.options()),
        "SUPV00020",
        "replicated in the @DataGrid of cluster 'acme' here and replicated there");
    awaitHealthy(12, a);
    assertThat(engineCaches(0)).isEmpty();
  }

  @Test
  void grids_of_other_names_are_refused() {
    ClusterSupervisor a = start("a", grids.get(0));
    ApplicationGrid other = new ApplicationGrid("emca", PORT + 2, List.of(PORT + 2));
    grids.add(other);
    assertRefused("b", other.applyTo(nodes.options()), "SUPV00020", "'emca' here", "'acme' there");
    awaitHealthy(12, a);
  }

  @Test
  void grids_that_do_not_find_each_other_are_reported() {
    ClusterSupervisor a = start("a", grids.get(0));
    ApplicationGrid lone = new ApplicationGrid("acme", PORT + 2, List.of(PORT + 2));
    grids.add(lone);
    lone.stock(); // starts the manager, so that the short timeout does not have to cover that
    ClusterOptions options = nodes.options();
    ClusterOptions shortTimeout = new ClusterOptions(
        options.name(), options.discovery(), options.segments(), false, Duration.ofSeconds(12));
    assertRefused("b", lone.applyTo(shortTimeout), "SUPV00214", "[a]", "12s");
    awaitHealthy(12, a);
  }

  @Test
  void an_object_that_is_not_a_cache_manager_is_refused() {
    assertRefused(
        "a",
        nodes.options().withDataGrid(() -> "a string"),
        "SUPV00210",
        "java.lang.String",
        "EmbeddedCacheManager");
  }

  @Test
  void a_local_manager_is_refused() {
    ApplicationGrid local = ApplicationGrid.local();
    grids.add(local);
    assertRefused("a", local.applyTo(nodes.options()), "SUPV00211", "'acme-local'");
  }

  @Test
  void a_stopped_manager_is_refused() {
    grids.get(0).stock();
    grids.get(0).close();
    assertRefused(
        "a",
        grids.get(0).applyTo(nodes.options()),
        "SUPV00215",
        "'acme-" + PORT + "'",
        "TERMINATED");
  }

  @Test
  void a_manager_on_a_fork_channel_is_refused() throws Exception {
    try (ApplicationGrid forked = ApplicationGrid.forked(PORT + 3)) {
      assertRefused("a", forked.applyTo(nodes.options()), "SUPV00212", "a fork of channel");
    }
  }

  @Test
  void a_call_channel_that_is_in_use_is_reported_and_nothing_is_left_open() throws Exception {
    grids.get(0).stock();
    try (ForkChannel squatter = new ForkChannel(
        grids.get(0).channel(),
        "supervised.children.given-test",
        "calls",
        true,
        ProtocolStack.Position.ABOVE,
        FRAG2.class)) {
      squatter.connect("acme");
      assertRefused("a", grids.get(0).applyTo(nodes.options()), "SUPV00207", "already present");
    }
    awaitHealthy(12, start("a", grids.get(0)));
  }

  @Test
  void a_manager_that_the_application_stops_first_does_no_harm() {
    ClusterSupervisor a = start("a", grids.get(0));
    awaitHealthy(12, a);
    grids.get(0).close();
    a.close();
    assertThat(a.localChildren()).isEmpty();
  }

  private void assertRefused(String name, ClusterOptions options, String... parts) {
    assertThatThrownBy(() -> start(name, options))
        .isInstanceOf(StartupException.class)
        .message()
        .contains(parts);
  }

  /** The engine's caches in the manager with that index. */
  private List<String> engineCaches(int number) {
    EmbeddedCacheManager manager = grids.get(number).manager();
    return manager.getCacheConfigurationNames().stream()
        .filter(name -> name.startsWith("supervised"))
        .toList();
  }

  /** All children run and are called from each node. */
  private static void awaitHealthy(int children, ClusterSupervisor... members) {
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(members).allSatisfy(member -> {
        assertThat(member.nodes()).hasSize(members.length);
        assertThat(member.children()).hasSize(children);
        assertThat(member.localChildren()).isNotEmpty();
      });
      assertThat(Stream.of(members)
              .mapToInt(member -> member.localChildren().size())
              .sum())
          .isEqualTo(children);
    });
    assertThat(members)
        .allSatisfy(member -> assertThat(member.children())
            .extracting(ChildInfo::name)
            .allSatisfy(name -> {
              String answer = member.child(Named.class, name).call(Named::name);
              assertThat(answer).isEqualTo(name);
            }));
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
