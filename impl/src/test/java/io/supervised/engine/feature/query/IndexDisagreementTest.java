package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.Migration;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestTimeouts;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queries stay right, or fail with the cause, when the index table no longer fits the states or the code. */
@Tag("nodes")
@Tag("proves:queries")
class IndexDisagreementTest {
  /** Stands for code outside the entity's class. */
  private static final AtomicLong FACTOR = new AtomicLong();

  private final TestDatabase database = new TestDatabase();

  @SupervisedEntity(name = "item")
  static class Item {
    @Keep
    @Indexed
    long size;

    void resize(long next) {
      size = next;
    }
  }

  @SupervisedEntity(name = "item")
  static class Trial {
    @Keep
    @Indexed
    long size;

    @Keep
    @Indexed
    String plan = "trial";
  }

  @SupervisedEntity(name = "item")
  static class Free {
    @Keep
    @Indexed
    long size;

    @Keep
    @Indexed
    String plan = "free";
  }

  @SupervisedEntity(name = "item", stateVersion = 1)
  static class Scaled {
    @Keep
    @Indexed
    long size;

    @Migration
    static void migrate(int version, Map<String, Object> state) {
      state.put("size", FACTOR.get() * (Long) state.get("size"));
    }
  }

  @SupervisedEntity(name = "item", stateVersion = 1)
  static class Negated {
    @Keep
    @Indexed
    long size;

    @Migration
    static void migrate(int version, Map<String, Object> state) {
      state.put("size", -(Long) state.get("size"));
    }
  }

  private interface Use<T> {
    void of(ClusterSupervisor node, Entities<T> items) throws SQLException;
  }

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  private <T> void release(Class<T> type, Supplier<T> instances, Use<T> use) throws SQLException {
    try (QueryCluster cluster = QueryCluster.strict("index-disagreement", database.source())) {
      ClusterSupervisor node = cluster.start("a", type, self -> instances.get());
      QueryCluster.awaitArchive(node);
      use.of(node, node.entities(type));
    }
  }

  private static void create(ClusterSupervisor node, Entities<Item> items) {
    IntStream.rangeClosed(1, 3).forEach(id -> items.get(id).resize(id));
    QueryCluster.awaitPassivation(node);
  }

  /** The value of a column in the index rows of an entity. */
  private static String column(String name, int id) {
    return "(SELECT MIN(" + name + ") FROM supervised_index WHERE entity_id = X'3" + id + "')";
  }

  @Test
  void computed_values_follow_the_release() throws SQLException {
    LogCapture log = new LogCapture();
    try {
      release(Item.class, Item::new, IndexDisagreementTest::create);
      release(
          Trial.class,
          Trial::new,
          (node, items) ->
              assertThat(items.query().equalTo("plan", "trial").count()).isEqualTo(3));
      release(Free.class, Free::new, (node, items) -> {
        assertThat(items.query().equalTo("plan", "free").count()).isEqualTo(3);
        assertThat(items.query().orderBy("plan").ids()).containsExactly("1", "2", "3");
      });
      release(
          Negated.class,
          Negated::new,
          (node, items) ->
              assertThat(items.query().orderBy("size").ids()).containsExactly("3", "2", "1"));
      FACTOR.set(10);
      release(
          Scaled.class,
          Scaled::new,
          (node, items) ->
              assertThat(items.query().equalTo("size", 20).ids()).containsExactly("2"));
      assertThat(log.with("SUPV07722"))
          .as("the definitions have shown these changes")
          .isEmpty();

      FACTOR.set(20);
      release(
          Scaled.class,
          Scaled::new,
          (node, items) ->
              assertThat(items.query().equalTo("size", 20).ids()).containsExactly("1"));
      assertThat(log.with("SUPV07722")).isNotEmpty();
    } finally {
      log.close();
    }
  }

  @Test
  void a_restored_table_is_noticed_without_comparing_its_rows() throws SQLException {
    LogCapture log = new LogCapture();
    try {
      release(Item.class, Item::new, (node, items) -> {
        create(node, items);
        database.execute("CREATE TABLE entries AS SELECT * FROM supervised_entry");
        database.execute("CREATE TABLE dump AS SELECT * FROM supervised_index");
        items.get(1).resize(7);
        items.get(4).resize(1);
        QueryCluster.awaitNextSeal(database.source());
      });
      database.execute(
          "DELETE FROM supervised_entry; INSERT INTO supervised_entry SELECT * FROM entries");

      release(Item.class, Item::new, (node, items) -> {
        assertThat(items.query().equalTo("size", 1).ids()).containsExactly("1");
        assertThat(items.query().orderBy("size").ids()).containsExactly("1", "2", "3");
      });
      assertThat(log.with("SUPV07723")).isNotEmpty();
      assertThat(log.with("SUPV07722")).isEmpty();
    } finally {
      log.close();
    }
  }

  @Test
  void edited_rows_are_corrected_and_lost_rows_fail_the_query() throws SQLException {
    release(Item.class, Item::new, IndexDisagreementTest::create);
    database.execute("DELETE FROM supervised_index WHERE entity_id = X'31'");

    release(Item.class, Item::new, (node, items) -> {
      EntityQuery all = items.query();
      assertThat(all.orderBy("size").ids()).containsExactly("1", "2", "3");

      database.execute(
          "UPDATE supervised_index SET term = term || X'39' WHERE entity_id = X'32' AND OCTET_LENGTH(term) > 13");
      assertThat(all.orderBy("size").ids()).containsExactly("1", "2", "3");

      database.execute("DELETE FROM supervised_index WHERE entity_id = X'33'");
      await().atMost(TestTimeouts.SOON).until(() -> all.count() == 3);

      database.execute("DELETE FROM supervised_entry WHERE id = " + column("state_id", 1));
      assertThatThrownBy(all::count).hasMessageContainingAll("SUPV07100", "item/1");
      assertThat(all.equalTo("size", 2).ids()).containsExactly("2");

      database.execute("DELETE FROM supervised_entry WHERE id = " + column("entry_id", 2));
      assertThatThrownBy(all.equalTo("size", 2)::count)
          .hasMessageContainingAll("SUPV07103", "item/2");
    });
  }
}
