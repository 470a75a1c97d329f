package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.jdbc.SummarySchema;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.DatabaseKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The summaries of passivated entities in PostgreSQL never outlive what they stand for, whoever writes the table. */
@Tag("nodes")
@Tag("processes")
@Tag("proves:queries")
class SummariesTest {
  /** More than a query would look up one by one, so that it reads the terms in order. */
  private static final int MANY = 1_100;

  private DatabaseServer server;
  private DataSource database;

  @SupervisedEntity(name = "item")
  static class Unindexed {
    @Keep
    int size;

    @Keep
    String colour = "red";

    void paint(String next) {
      colour = next;
    }
  }

  @SupervisedEntity(name = "item")
  static class BySize {
    @Keep
    @Indexed
    int size;

    @Keep
    String colour = "red";

    void resize(int next) {
      size = next;
    }
  }

  @SupervisedEntity(name = "item")
  static class Item {
    @Keep
    @Indexed
    String colour = "red";

    @Keep
    @Indexed
    int size;

    @Keep
    @Indexed
    BigDecimal price = new BigDecimal("1.5");

    void resize(int next) {
      size = next;
    }

    void paint(String next) {
      colour = next;
    }

    void reprice(BigDecimal next) {
      price = next;
    }
  }

  @SupervisedEntity(name = "item")
  static class Repriced {
    @Keep
    @Indexed
    String colour = "red";

    @Keep
    @Indexed
    int size;

    @Keep
    @Indexed
    BigDecimal price = new BigDecimal("2");
  }

  @SupervisedEntity(name = "other")
  static class Other {
    @Keep
    int uses;
  }

  record Row(String id, int size, BigDecimal price) {}

  private interface Use<T> {
    void of(ClusterSupervisor node, Entities<T> items) throws SQLException;
  }

  @BeforeEach
  void start() throws IOException {
    server = new DatabaseServer(DatabaseKind.POSTGRESQL);
    database = server.pool();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private <T> void release(Class<T> type, Supplier<T> instances, Use<T> use) throws SQLException {
    try (QueryCluster cluster = QueryCluster.strict("summaries", database)) {
      ClusterSupervisor node = cluster.start("a", type, self -> instances.get());
      QueryCluster.awaitArchive(node);
      use.of(node, node.entities(type));
    }
  }

  private void settle(ClusterSupervisor node) {
    QueryCluster.awaitPassivation(node);
    QueryCluster.awaitSummaries(database);
  }

  /** The summaries of the previous release would satisfy {@link #settle} at once. */
  private void awaitOtherTag(long previous) {
    String outdated =
        "SELECT COUNT(*) FROM supervised_entry WHERE status = 1 AND type_hash IS NOT NULL AND COALESCE(summary_tag, %1$s) = %1$s";
    await()
        .atMost(TestTimeouts.SOON)
        .until(() -> QueryCluster.number(database, outdated.formatted(previous)) == 0);
  }

  private long tag() throws SQLException {
    return QueryCluster.number(database, "SELECT MAX(summary_tag) FROM supervised_entry");
  }

  private void storeItemsWithoutPrice() throws SQLException {
    release(BySize.class, BySize::new, (node, items) -> {
      IntStream.range(0, 3).forEach(id -> items.get(id).resize(id));
      settle(node);
    });
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = server.source().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<String> first(Entities<Item> items, String colour) {
    return items
        .query()
        .equalTo("colour", colour)
        .orderBy("size")
        .page(Row.class, null, 3)
        .rows()
        .stream()
        .map(Row::id)
        .toList();
  }

  @Test
  void a_page_follows_each_change_and_reads_no_row_of_a_summarized_entity() throws SQLException {
    release(Item.class, Item::new, (node, items) -> {
      IntStream.range(0, MANY)
          .mapToObj(id -> items
              .child(id)
              .callAsync(item -> {
                item.resize(id);
                return null;
              })
              .toCompletableFuture())
          .toList()
          .forEach(CompletableFuture::join);
      settle(node);
      assertThat(first(items, "red")).containsExactly("0", "1", "2");

      items.delete(0);
      items.get(1).paint("blue");
      items.get(2).reprice(new BigDecimal("1.50")); // which has the same term
      assertThat(first(items, "red")).containsExactly("2", "3", "4");
      assertThat(first(items, "blue")).containsExactly("1");
      assertThat(items.query().orderBy("size").page(Row.class, null, 3).rows())
          .extracting(row -> row.price().toString())
          .containsExactly("1.5", "1.50", "1.5");

      items.get(1).paint("red");
      assertThat(first(items, "red")).containsExactly("1", "2", "3");

      settle(node);
      execute(
          "SET session_replication_role = replica;" // bypasses the trigger
              + " UPDATE supervised_entry SET content = '' WHERE status = 2");
      assertThat(first(items, "red")).containsExactly("1", "2", "3");
      assertThat(items.query().equalTo("colour", "red").count()).isEqualTo(MANY - 1);
    });
  }

  @Test
  void other_releases_and_an_operator_cause_no_wrong_result() throws SQLException {
    release(BySize.class, BySize::new, (node, items) -> {
      IntStream.range(0, 8).forEach(id -> items.get(id).resize(id));
      settle(node);
    });
    release(Unindexed.class, Unindexed::new, (node, items) -> {
      items.delete(0);
      items.get(1).paint("blue");
    });
    release(Item.class, Item::new, (node, items) -> {
      assertThat(first(items, "red")).containsExactly("2", "3", "4");
      settle(node);
      assertThat(first(items, "blue")).containsExactly("1");

      String tags = "SELECT MIN(summary_tag) FROM supervised_entry WHERE status = 1";
      long before = QueryCluster.number(database, tags);
      execute("ALTER TABLE supervised_entry DISABLE TRIGGER supervised_drop_summary");
      items.delete(2);
      await().atMost(TestTimeouts.SOON).until(() -> QueryCluster.number(database, tags) != before);
      assertThat(first(items, "red")).containsExactly("3", "4", "5");
    });

    execute("DROP TABLE supervised_index");
    release(
        Unindexed.class,
        Unindexed::new,
        (node, items) -> assertThat(items.delete(3)).isTrue());
    release(Item.class, Item::new, (node, items) -> {
      settle(node);
      assertThat(first(items, "red")).containsExactly("4", "5", "6");
    });
  }

  @Test
  void a_node_with_the_bean_writes_them_and_another_takes_over_after_its_crash() {
    try (QueryCluster cluster = QueryCluster.strict("summaries", database)) {
      ClusterSupervisor leader = cluster.start("a", Other.class, self -> new Other());
      ClusterSupervisor writer = cluster.start("b", Item.class, self -> new Item());
      ClusterSupervisor heir = cluster.start("c", Item.class, self -> new Item());
      await()
          .atMost(TestTimeouts.SOON)
          .until(() -> TestNodes.areBalanced(List.of(leader, writer, heir)));
      QueryCluster.awaitArchive(heir);
      Entities<Item> items = heir.entities(Item.class);
      IntStream.range(0, 32).forEach(id -> items.get(id).resize(id));
      settle(heir);

      FaultInjection.crash(writer);
      await().atMost(TestTimeouts.SOON).until(() -> heir.nodes().size() == 2);
      IntStream.range(0, 32).forEach(id -> items.get(id).resize(-id));
      settle(heir);

      assertThat(first(items, "red")).containsExactly("31", "30", "29");
    }
  }

  @Test
  void a_damaged_row_leaves_only_its_own_entity_without_a_summary() throws SQLException {
    release(Item.class, Item::new, (node, items) -> {
      IntStream.range(0, 8).forEach(id -> items.get(id).resize(id));
      settle(node);

      execute("""
          UPDATE supervised_entry SET content = '' WHERE id = (SELECT MIN(id) FROM supervised_entry WHERE status = 1);
          UPDATE supervised_entry SET content = '' WHERE id = (SELECT MIN(summary_peer) FROM supervised_entry WHERE status = 1);
          UPDATE supervised_entry SET content = content WHERE status = 1""");
      QueryCluster.awaitSummaries(database);

      assertThat(QueryCluster.number(
              database,
              "SELECT COUNT(DISTINCT state_id) FROM supervised_index WHERE summary IS NOT NULL"))
          .isEqualTo(6);
    });
  }

  @Test
  void a_database_that_rejects_summaries_causes_a_warning() throws SQLException {
    LogCapture log = new LogCapture();
    try {
      release(Item.class, Item::new, (node, items) -> {
        items.get(0).resize(0);
        settle(node);
        execute(
            "ALTER TABLE supervised_index ADD CONSTRAINT rejected CHECK (summary IS NULL) NOT VALID");

        items.get(1).resize(1);

        await().atMost(TestTimeouts.SOON).until(() -> !log.with("SUPV07717").isEmpty());
        assertThat(log.with("SUPV07717")).singleElement().asString().contains("item/", "rejected");
        assertThat(first(items, "red")).containsExactly("0", "1");
      });
    } finally {
      log.close();
    }
  }

  @Test
  void a_dump_does_not_delay_the_first_index() throws SQLException {
    release(Unindexed.class, Unindexed::new, (node, items) -> items.get(0).paint("blue"));
    try (Connection dump = server.source().getConnection()) {
      dump.setAutoCommit(false);
      dump.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      try (Statement statement = dump.createStatement()) {
        statement.execute("SELECT COUNT(*) FROM supervised_entry");
      }
      String terms = "SELECT COUNT(*) FROM supervised_index WHERE entry_id <> '-'";
      release(BySize.class, BySize::new, (node, items) -> {
        await().atMost(TestTimeouts.SOON).until(() -> QueryCluster.number(database, terms) == 2);
        dump.rollback();
      });
    }
  }

  @Test
  void an_initial_value_does_not_outlive_a_release_that_has_failed_to_index_it()
      throws SQLException {
    storeItemsWithoutPrice();
    long withoutPrice = tag();
    // refuses the definitions that mark a computed value
    execute("ALTER TABLE supervised_index ADD CHECK (term NOT LIKE '#%?%')");
    release(Item.class, Item::new, (node, items) -> awaitOtherTag(withoutPrice));

    release(Repriced.class, Repriced::new, (node, items) -> {
      assertThat(items.query().sum("price")).isEqualTo("6");
    });
  }

  @Test
  void neither_a_new_initial_value_nor_a_restored_index_table_revives_a_summary()
      throws SQLException {
    storeItemsWithoutPrice();
    long withoutPrice = tag();
    release(Item.class, Item::new, (node, items) -> {
      awaitOtherTag(withoutPrice);
      settle(node);
      assertThat(items.query().sum("price")).isEqualTo("4.5");
    });
    long withOldPrice = tag();
    release(Repriced.class, Repriced::new, (node, items) -> {
      assertThat(items.query().sum("price")).isEqualTo("6");
      awaitOtherTag(withOldPrice);
      settle(node);

      execute("CREATE TABLE dump AS SELECT * FROM supervised_index");
      items.delete(0);
      QueryCluster.awaitNextSeal(database);
      execute(
          "BEGIN; LOCK supervised_index; DELETE FROM supervised_index; INSERT INTO supervised_index SELECT * FROM dump; COMMIT");

      assertThat(items.query().ids()).containsExactly("1", "2");
    });
  }

  @Test
  void a_large_collection_follows_each_change() throws SQLException {
    release(LargeValuesTest.Channel.class, LargeValuesTest.Channel::new, (node, channels) -> {
      channels.get(1).replace(0, 1_000);
      channels.get(1).replace(1, 1_001);

      assertThat(channels.query().contains("members", 1_000).ids()).containsExactly("1");
      assertThat(QueryCluster.number(
              database, "SELECT COUNT(*) FROM supervised_index WHERE entry_id <> '-'"))
          .isEqualTo(1_002); // with the id and the text
    });
  }

  @Test
  void the_printed_script_adds_all_that_summaries_need() throws SQLException {
    execute(Tables.ENTRY.create(DialectName.POSTGRESQL.dialect()));
    execute(DialectName.POSTGRESQL.dialect().scriptForQueries(true).replace("CONCURRENTLY ", ""));

    try (Connection connection = database.getConnection()) {
      assertThat(SummarySchema.installation(connection)).isPresent();
    }
  }
}
