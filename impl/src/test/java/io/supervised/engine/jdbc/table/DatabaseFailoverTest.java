package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.StoredCounter.add;
import static io.supervised.engine.testing.StoredCounter.read;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.TableCopy;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes repair a database that has gone back in time. */
@Tag("proves:store")
@Tag("nodes")
class DatabaseFailoverTest {

  private static final List<String> KEPT = names("kept-");
  private static final List<String> ENDED = names("ended-");

  private final TestNodes nodes = new TestNodes("database-failover-test");
  private final TestDatabase database = new TestDatabase();
  private final LogCapture log = new LogCapture();

  @AfterEach
  void stop_all() throws SQLException {
    nodes.close();
    database.close();
    log.close();
  }

  @Test
  void a_survivor_repairs_the_writes_and_deletions_of_a_dead_node() throws SQLException {
    Store store = store();
    ClusterSupervisor a = start("a", store);
    ClusterSupervisor b = start("b", store());
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    for (String name : Stream.concat(KEPT.stream(), ENDED.stream()).toList()) {
      a.startChild(ChildSpec.of(StoredCounter.class).named(name).build());
      add(a, name, 1);
    }
    TableCopy copy = new TableCopy(database.source());
    KEPT.forEach(name -> add(a, name, 1));
    ENDED.forEach(a::terminateChild);
    await().atMost(SOON).until(() -> endedRows() == 0);
    FaultInjection.crash(b);
    await().atMost(SOON).until(() -> a.nodes().size() == 1);
    assertThat(log.with("SUPV04600")).isEmpty();

    copy.promote();
    await().atMost(SOON).until(() -> !log.with("SUPV04601:").isEmpty());
    assertThat(store.problems()).extracting(Problem::kind).contains("store-rolled-back");
    assertThat(endedRows()).isZero();

    FaultInjection.crash(a);
    ClusterSupervisor again = start("c", store());
    assertThat(KEPT).allSatisfy(name -> assertThat(read(again, name)).isEqualTo(2));
  }

  /** A purge writes the horizon, deletes the rows, and only then removes the tombstones from memory. */
  @Test
  void a_repair_during_a_purge_writes_back_only_the_tombstones_that_remain() throws SQLException {
    Store store = store();
    ClusterSupervisor node = nodes.start(
        nodes.configuration().in(nodes.options().with(store)).named("a"),
        StoredCounter.bean(Durability.EACH_CALL));
    NodeWiring parts = DeliveryControl.node(node).orElseThrow().parts();
    List<String> names = IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> "c-" + number)
        .filter(name -> parts.hosting.segments.homeOf(name) == 0)
        .limit(3)
        .toList();
    add(node, names.get(0), 1);
    TableCopy copy = new TableCopy(database.source());
    for (String name : names) {
      add(node, name, 1);
      node.terminateChild(name);
    }
    Version last = parts
        .hosting
        .registry
        .read(names.get(2), Consistency.IN_SYNC)
        .orElseThrow()
        .decided();
    String horizon = TombstoneHorizon.stateKey(
        TombstoneHorizon.RESIDENT_NAME, 0, parts.hosting.segments::homeOf);
    parts.hosting.registry.put(horizon, new TombstoneHorizon(last).entry(last));
    await().atMost(SOON).until(() -> parts.hosting.registry.mayContain(horizon));

    copy.promote();
    await().atMost(SOON).until(() -> !log.with("SUPV04601:").isEmpty());

    assertThat(storedNames().filter(names::contains)).containsOnly(names.get(2));
  }

  private static List<String> names(String prefix) {
    return IntStream.range(0, 12).mapToObj(number -> prefix + number).toList();
  }

  private long endedRows() {
    return storedNames().filter(ENDED::contains).count();
  }

  private Stream<String> storedNames() {
    // a strict reader would rely on the table like a starting node, which makes the failover a loss
    return store().with(FailurePolicy.DEFAULT).open("reader").keySet().stream()
        .map(RegistryKey::childOf);
  }

  private Store store() {
    return DatabaseStore.in(
            database::source,
            nodes.options().name(),
            nodes.options().segments(),
            Clock.systemUTC(),
            true)
        .with(new FailurePolicy(true, SOON));
  }

  private ClusterSupervisor start(String name, Store store) {
    return nodes.start(
        nodes
            .configuration()
            .in(nodes.options().with(store))
            .with(SupervisionOptions.defaults().withRememberEnded(Duration.ofSeconds(1)))
            .named(name),
        StoredCounter.bean(Durability.EACH_CALL));
  }
}
