package io.supervised.engine.node.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Durability;
import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.Configurations;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("proves:two-applications")
class TwoApplicationsTest {

  private final TestNodes nodes = new TestNodes("applications-" + UUID.randomUUID());
  private final ClusterOptions unnamed = new ClusterOptions(
      Configuration.defaults().cluster().name(),
      nodes.options().discovery(),
      4,
      false,
      TestTimeouts.START);

  private final SupervisedBean counter = StoredCounter.bean(Durability.EACH_CALL);
  private final SupervisedBean lead =
      SupervisedBean.of("lead", Lead.class, InstanceFactory.of(Lead::new));

  @TempDir
  private Path folder;

  static class Lead {}

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void another_application_is_refused_before_it_imports_or_saves_an_entry() throws IOException {
    ClusterOptions own = stored(folder.resolve("crm"));
    try (ClusterSupervisor crm = start("crm", own, counter)) {
      StoredCounter.add(crm, "c-crm", 7);
    }
    List<Path> journals = files(folder.resolve("crm"));
    ClusterSupervisor shop = start("shop", unnamed, counter);
    StoredCounter.add(shop, "c-shop", 1);

    assertThatThrownBy(() -> start("crm", own, counter))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV00071", "'shop'", "'crm'", "supervised.cluster.name");

    assertThat(files(folder.resolve("crm"))).isEqualTo(journals);
    assertThat(StoredCounter.add(shop, "c-crm", 0)).isZero();
    assertThat(start("shop-2", unnamed, counter, lead).nodes())
        .as("the next release joins")
        .hasSize(2);
  }

  @Test
  void of_two_applications_that_start_together_exactly_one_is_refused() {
    List<CompletableFuture<String>> starts = Stream.of("shop", "crm")
        .map(application -> CompletableFuture.supplyAsync(
                () -> start(application, stored(folder), counter), task -> new Thread(task).start())
            .handle((node, failed) -> failed == null ? "started" : failed.getMessage()))
        .toList();
    assertThat(starts.stream().map(CompletableFuture::join))
        .satisfiesExactlyInAnyOrder(
            one -> assertThat(one).isEqualTo("started"),
            other -> assertThat(other).containsAnyOf("SUPV00071", "SUPV00074"));
  }

  @Test
  void a_node_that_has_chosen_the_default_name_joins() {
    start("shop", unnamed, counter);
    assertThat(start("crm", unnamed.withChosenName(), lead).nodes()).hasSize(2);
  }

  @Test
  void a_client_joins() {
    PlacementOptions placement = new PlacementOptions(Set.of(), Set.of("shop"));
    nodes.start(Configurations.with(configuration("shop", unnamed), placement), counter);
    assertThat(nodes
            .start(Configurations.with(configuration("web", unnamed), placement), counter)
            .nodes())
        .hasSize(2);
  }

  @Test
  void a_renamed_application_continues_with_its_data_and_another_one_is_refused() {
    assertThat(increment("shop-1", stored(folder))).isEqualTo(1);
    assertThat(increment("ROOT", stored(folder))).isEqualTo(2);
    assertThatThrownBy(() -> start("crm", stored(folder), counter, lead))
        .hasMessageContainingAll("SUPV00074", "'ROOT'", "'crm'");
    assertThat(increment("ROOT", stored(folder))).isEqualTo(3);
  }

  @Test
  void a_release_that_replaces_its_only_bean_sets_the_name_once() {
    increment("shop", stored(folder));
    assertThatThrownBy(() -> start("shop", stored(folder), lead))
        .hasMessageContainingAll(
            "SUPV00074", "@FormerNames", "supervised.cluster.name", folder.toString());
    start("shop", stored(folder).withChosenName(), lead).close();
    assertThat(start("shop", stored(folder), lead).nodes()).hasSize(1);
  }

  @Test
  void a_database_refuses_another_application() {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    ClusterOptions table = unnamed.with(DatabaseStore.in(
        () -> database, unnamed.name(), unnamed.segments(), Clock.systemUTC(), true));
    increment("shop", table);
    assertThatThrownBy(() -> start("crm", table, lead))
        .hasMessageContainingAll("SUPV00074", "supervised_entry");
    assertThat(increment("shop", table)).isEqualTo(2);
  }

  private int increment(String application, ClusterOptions cluster) {
    try (ClusterSupervisor node = start(application, cluster, counter)) {
      return StoredCounter.add(node, "c-1", 1);
    }
  }

  private ClusterOptions stored(Path directory) {
    return unnamed.with(
        Store.in(directory, unnamed.name(), unnamed.segments(), false, Clock.systemUTC()));
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private ClusterSupervisor start(
      String application, ClusterOptions cluster, SupervisedBean... beans) {
    return nodes.start(configuration(application, cluster), beans);
  }

  private static Configuration configuration(String application, ClusterOptions cluster) {
    return TestNodes.configuration(cluster.withApplication(() -> Optional.of(application)))
        .named(application);
  }
}
