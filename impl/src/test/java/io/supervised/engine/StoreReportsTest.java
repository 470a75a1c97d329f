package io.supervised.engine;

import static io.supervised.engine.testing.BackupCluster.add;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.NotExecutedException;
import io.supervised.engine.admin.Chromium;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.RegistryInspector;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.TableCopy;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.BackupCluster.Counter;
import io.supervised.engine.testing.LogCapture;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the admin endpoint and the log tell an operator when the database is down or has lost rows. */
@Tag("nodes")
class StoreReportsTest {

  private final BackupCluster cluster = new BackupCluster("store-reports");
  private final TestDatabase database = new TestDatabase();
  private final LogCapture log = new LogCapture();
  private volatile boolean outage;

  @TempDir
  private Path folder;

  @AfterEach
  void stop_all() throws SQLException {
    outage = false;
    cluster.close();
    database.close();
    log.close();
  }

  @Test
  void a_dry_run_describes_a_loss_and_does_not_accept_it() throws SQLException {
    Instant begun = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    ClusterSupervisor node = startAndLoseRows();

    assertThat(command(node, 0, "status", "--json"))
        .contains("\"passivatedUnavailable\":true")
        .doesNotContain("\"passivated\":");
    assertThat(command(node, 1, "backup", folder.resolve("backup")))
        .contains("SUPV07201", "SUPV04610");
    assertThat(folder).isEmptyDirectory();
    String preview = command(node, 0, "accept-loss", "--dry-run", "--json");
    assertThat(preview).contains("\"rows\":true", "\"passivated\":2", "SUPV07212");
    String lostSince = preview.replaceAll("(?s).*\"lostSince\":\"([^\"]+).*", "$1");
    assertThat(Instant.parse(lostSince)).isBetween(begun, Instant.now());
    assertThat(command(node, 1, "problems"))
        .contains("store-lost-rows", lostSince, " 2 passivated");

    assertThat(command(node, 0, "accept-loss", "--json"))
        .contains("\"rows\":true", "\"dryRun\":false");

    assertThat(add(node, "cart-1", 0)).isEqualTo(1);
    assertThat(command(node, 0, "accept-loss", "--dry-run", "--json"))
        .contains("\"rows\":false", "SUPV07214");
  }

  @Test
  @Tag("processes")
  void the_page_shows_a_loss_and_the_children_that_still_run() throws Exception {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    ClusterSupervisor node = startAndLoseRows();

    try (Chromium page = new Chromium(folder)) {
      page.open(node.adminUrl().orElseThrow(), BackupCluster.TOKEN);

      page.awaitText("#problems", "store-lost-rows");
      page.awaitText("#totals", "unknown");
      page.show("children");
      page.awaitText("#children", "total-0");
      page.awaitText("#children-error", "SUPV04610");
      page.awaitText("#state", "problem");
      page.resize(1440, 2400);
      page.screenshot(Path.of("target/screenshots/lost-rows.png"));
      assertThat(page.errors()).isEmpty();
    }
  }

  /** The database goes back to when it had two carts, each with a count of 1. */
  private ClusterSupervisor startAndLoseRows() throws SQLException {
    ClusterSupervisor node = start("shop");
    archive(node, "cart-1", "cart-2");
    TableCopy copy = new TableCopy(database.source());
    archive(node, "cart-1", "cart-3");
    copy.promote();
    await()
        .atMost(SOON)
        .until(() -> node.problems().affectedByKind().containsKey("store-lost-rows"));
    return node;
  }

  @Test
  void a_failed_lookup_names_no_bean_and_is_no_problem_after_the_outage() {
    ClusterSupervisor node = start("shop");
    archive(node, "cart-1");
    await() // while the holder remembers the name, a call needs no lookup
        .atMost(SOON)
        .until(() -> RegistryInspector.isUnresolved(node.slot.current().orElseThrow(), "cart-1"));
    outage = true;

    await().atMost(SOON).untilAsserted(() -> {
      assertThatThrownBy(() -> node.child(Counter.class, "cart-1")
              .within(Duration.ofSeconds(1))
              .call(cart -> cart.add(1)))
          .isInstanceOf(NotExecutedException.class);
      assertThat(node.problems().all())
          .anySatisfy(problem -> assertThat(problem.message()).contains("SUPV07220", "cart-1"));
    });
    outage = false;

    await().atMost(SOON).untilAsserted(() -> assertThat(node.problems().all()).isEmpty());
  }

  @Test
  void a_backup_and_its_restore_report_a_lost_state_row() throws SQLException {
    ClusterSupervisor node = start("shop");
    archive(node, "cart-1");
    database.execute("DELETE FROM supervised_entry WHERE cluster_name = 'shop' AND status = 2");
    archive(node, "cart-2");

    assertThat(command(node, 1, "backup", folder.resolve("backup")))
        .containsPattern("SUPV07202.*cart-1");
    node.close();
    assertThat(log.with("SUPV07230")).isEmpty();

    ClusterSupervisor renamed = start("other");
    assertThat(log.with("SUPV07230")).singleElement().asString().contains("'other'", "[shop]");
    assertThat(command(renamed, 1, "restore", folder.resolve("backup")))
        .containsPattern("SUPV07203.*cart-1");
    assertThat(add(renamed, "cart-2", 0)).isOne();
  }

  @Test
  void a_cluster_that_starts_empty_names_the_other_clusters_of_its_directory() {
    for (String name : List.of("shop", "shop", "shoq", "shop")) {
      cluster
          .start(
              "a",
              usual ->
                  usual.with(Store.in(folder, name, usual.segments(), false, Clock.systemUTC())))
          .close();
    }

    assertThat(log.with("SUPV07230")).singleElement().asString().contains("'shoq'", "[shop]");
  }

  private static void archive(ClusterSupervisor node, String... carts) {
    Stream.of(carts).forEach(cart -> add(node, cart, 1));
    await().atMost(SOON).until(() -> Stream.of(carts).allMatch(node::isPassivated));
    ArchiveProbe.archiveAll(List.of(node));
  }

  private ClusterSupervisor start(String storedName) {
    DataSource source = Intercepted.unless(() -> outage, database.source());
    return cluster.start(
        "a",
        usual -> new ClusterOptions(usual.name(), usual.discovery(), 4, false, usual.startTimeout())
            .with(DatabaseStore.in(() -> source, storedName, 4, Clock.systemUTC(), true)
                .with(new FailurePolicy(true, SOON, SOON))));
  }
}
