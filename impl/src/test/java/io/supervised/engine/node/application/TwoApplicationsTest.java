package io.supervised.engine.node.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("proves:two-applications")
class TwoApplicationsTest {

  private final LogCapture log = new LogCapture();
  private final TestNodes nodes = new TestNodes("applications-" + UUID.randomUUID());
  private final ClusterOptions unnamed = new ClusterOptions(
      Configuration.defaults().cluster().name(),
      nodes.options().discovery(),
      4,
      false,
      TestTimeouts.START);

  @AfterEach
  void stop() {
    nodes.close();
    log.close();
  }

  @Test
  void both_members_report_the_other_application_until_it_leaves() {
    ClusterSupervisor shop = start("shop", unnamed);
    ClusterSupervisor crm = start("crm", unnamed);

    await()
        .atMost(TestTimeouts.SOON)
        .untilAsserted(() ->
            assertThat(kinds(shop)).containsExactly("applications-mixed", "applications-mixed"));
    crm.close();

    await().atMost(TestTimeouts.SOON).until(() -> kinds(shop).isEmpty());
    assertThat(log.with("SUPV00071")).hasSize(2).allMatch(line -> line.startsWith("WARN"));
  }

  @Test
  void services_of_a_named_cluster_are_not_reported() {
    start("shop", nodes.options());

    assertThat(start("crm", nodes.options()).nodes()).hasSize(2);
    assertThat(log.with("SUPV00071")).isEmpty();
  }

  @Test
  void a_client_is_not_reported() {
    PlacementOptions placement = new PlacementOptions(Set.of(), Set.of("shop"));
    start("shop", unnamed, placement);

    assertThat(start("web", unnamed, placement).nodes()).hasSize(2);
    assertThat(log.with("SUPV00071")).isEmpty();
  }

  @Test
  void a_store_tells_the_next_application_from_the_next_release(@TempDir Path folder) {
    assertThat(problemsOfRun("shop-1", folder)).isEmpty();
    assertThat(problemsOfRun("shop-2", folder)).isEmpty();
    assertThat(problemsOfRun("crm", folder)).containsExactly("store-other-application");
    assertThat(problemsOfRun("crm", folder)).isEmpty();
    assertThat(log.with("SUPV00074")).singleElement().asString().contains("'shop-2'", "'crm'");
  }

  private List<String> problemsOfRun(String application, Path folder) {
    Store store = Store.in(folder, unnamed.name(), unnamed.segments(), false, Clock.systemUTC());
    try (ClusterSupervisor node = start(application, unnamed.with(store))) {
      ChildRegistry registry = DeliveryControl.node(node).orElseThrow().parts().hosting.registry;
      await()
          .atMost(TestTimeouts.SOON)
          .until(() -> registry
              .readFrame(ApplicationMarker.KEY, Consistency.CACHED)
              .filter(frame -> new String(frame, UTF_8).contains(application))
              .isPresent());
      return kinds(node);
    }
  }

  private ClusterSupervisor start(String application, ClusterOptions cluster) {
    return start(application, cluster, PlacementOptions.defaults());
  }

  private ClusterSupervisor start(
      String application, ClusterOptions cluster, PlacementOptions placement) {
    return nodes.start(
        TestNodes.configuration(cluster.withApplication(() -> Optional.of(application)))
            .with(placement)
            .named(application),
        StoredCounter.bean(Durability.EACH_CALL));
  }

  private static List<String> kinds(ClusterSupervisor node) {
    return node.problems().all().stream().map(Problem::kind).toList();
  }
}
