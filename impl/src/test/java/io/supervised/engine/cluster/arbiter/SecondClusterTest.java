package io.supervised.engine.cluster.arbiter;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Durability;
import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.TableUsers;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two port ranges stand for two machines that share a database. */
@Tag("nodes")
@Tag("proves:second-cluster")
class SecondClusterTest {

  private final TestNodes nodes = new TestNodes("second-cluster-" + UUID.randomUUID());
  private final ClusterOptions here = nodes.options();
  private final ClusterOptions there = new ClusterOptions(
      here.name(),
      new LocalDiscovery(TestPorts.draw(), TestPorts.NODES),
      here.segments(),
      false,
      here.startTimeout());
  private final JdbcDataSource database = new JdbcDataSource();

  SecondClusterTest() {
    database.setURL("jdbc:h2:mem:" + here.name() + ";DB_CLOSE_DELAY=-1");
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  @Tag("gate")
  void a_node_on_another_machine_is_refused_until_the_cluster_has_stopped() {
    ClusterSupervisor first = start("first", here);
    StoredCounter.add(first, "c-1", 100);
    ClusterSupervisor second = start("second", here);
    first.close();

    assertThatThrownBy(() -> start("far", there))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("SUPV04511");

    assertThat(StoredCounter.add(second, "c-1", 1)).isEqualTo(101);
    second.close();
    assertThat(users().prepare().nodes()).as("the next start need not wait").isEmpty();
    assertThat(StoredCounter.read(start("far", there), "c-1")).isEqualTo(101);
  }

  @Test
  void a_cluster_that_has_crashed_keeps_no_node_out() {
    ClusterSupervisor crashed = start("crashed", here);
    StoredCounter.add(crashed, "c-1", 100);
    DeliveryControl.node(crashed).orElseThrow().faults().appearDead();
    assertThat(users().prepare().nodes()).hasSize(1);
    assertThat(StoredCounter.read(start("next", there), "c-1")).isEqualTo(100);
  }

  @Test
  void of_the_nodes_that_start_together_only_those_of_one_machine_run() {
    List<CompletableFuture<String>> starts = Stream.of("here-1", "here-2", "there-1", "there-2")
        .map(name -> CompletableFuture.supplyAsync(
                () -> start(name, name.startsWith("here") ? here : there),
                task -> new Thread(task).start())
            .handle((node, failed) -> failed == null
                ? "started"
                : failed.getMessage().contains("SUPV04511") ? "refused" : failed.toString()))
        .toList();
    assertThat(starts.stream().map(CompletableFuture::join).toList())
        .isIn(
            List.of("started", "started", "refused", "refused"),
            List.of("refused", "refused", "started", "started"));
  }

  /** Such a release stamps the timeline, as opening a store does, but lists no users. */
  @Test
  void a_busy_cluster_of_an_earlier_release_keeps_a_node_out() {
    stamp();
    AtomicBoolean busy = new AtomicBoolean(true);
    CompletableFuture<Void> writer = CompletableFuture.runAsync(
        () -> {
          while (busy.get()) {
            stamp();
          }
        },
        task -> new Thread(task).start());
    try {
      assertThatThrownBy(() -> start("far", there)).hasMessageContaining("SUPV04511");
    } finally {
      busy.set(false);
    }
    assertThat(writer).succeedsWithin(TestTimeouts.SOON);
    assertThat(users().prepare().beat())
        .as("the refused node has written nothing")
        .isNull();
    assertThat(start("far", there).nodes()).hasSize(1);
  }

  @Test
  void the_row_keeps_its_format() throws SQLException {
    UUID node = UUID.fromString("00000000-0000-0000-0000-00000000002a");
    TableUsers shop = DatabaseStore.in(() -> database, "shop", 4, Clock.systemUTC(), true)
        .users()
        .orElseThrow();
    shop.prepare();
    try (Connection connection = database.getConnection();
        PreparedStatement insert = connection.prepareStatement(
            "INSERT INTO supervised_entry (id, cluster_name, newness, content) VALUES (?, '#store', 'beat', ?)")) {
      insert.setString(1, EntryTable.sha256("#store\0users:shop"));
      insert.setBytes(2, ("\0\0\0\1\0\0\0\0\0\0\0\nusers:shopbeat\n" + node).getBytes(US_ASCII));
      insert.executeUpdate();
    }
    assertThat(shop.prepare()).isEqualTo(new TableUsers.Usage("beat", Set.of(node), null));
  }

  private void stamp() {
    Store store = store();
    store.open("earlier", key -> 0);
    store.close();
  }

  private ClusterSupervisor start(String name, ClusterOptions machine) {
    return nodes.start(
        TestNodes.configuration(machine.with(store())).named(name),
        StoredCounter.bean(Durability.EACH_CALL));
  }

  private TableUsers users() {
    return store().users().orElseThrow();
  }

  private Store store() {
    return DatabaseStore.in(() -> database, here.name(), here.segments(), Clock.systemUTC(), true);
  }
}
