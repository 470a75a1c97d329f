package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.Entities;
import io.supervised.FormerNames;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.Migration;
import io.supervised.StateUnavailableException;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.Chromium;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index table across releases of an application, which run one after the other on one database. */
@Tag("nodes")
@Tag("proves:queries")
class IndexEvolutionTest {
  private final TestDatabase database = new TestDatabase();

  enum FirstColour {
    RED,
    GREEN
  }

  enum Colour {
    BLUE,
    @FormerNames("RED")
    CRIMSON,
    GREEN
  }

  /** It writes the rows that Supervised wrote before it had queries. */
  @SupervisedEntity(name = "item")
  static class Unindexed {
    @Keep
    int size;

    @Keep
    FirstColour colour = FirstColour.RED;

    void resize(int next) {
      size = next;
    }
  }

  @SupervisedEntity(name = "item")
  static class WithIndexes {
    @Keep
    @Indexed
    @FormerNames("size")
    int length;

    @Keep
    @Indexed
    Colour colour = Colour.BLUE;

    @Keep
    @Indexed
    String origin = "unknown";

    @Keep
    int visits;

    void resize(int next) {
      length = next;
    }

    void visit() {
      visits++;
    }
  }

  @SupervisedEntity(name = "item", stateVersion = 1)
  static class Migrated {
    @Keep
    @Indexed
    long length;

    @Migration
    static void migrate(int version, Map<String, Object> state) {
      int length = (Integer) state.getOrDefault("length", state.get("size"));
      if (length < 0) {
        throw new IllegalArgumentException("negative");
      }
      state.remove("size");
      state.put("length", 10L * length);
    }
  }

  record Item(String id, int length, Colour colour, String origin) {}

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  private <T> void release(
      DataSource source,
      Class<T> type,
      Supplier<T> instances,
      BiConsumer<ClusterSupervisor, Entities<T>> use) {
    try (QueryCluster cluster = QueryCluster.strict("index-evolution", source)) {
      ClusterSupervisor node = cluster.start("a", type, self -> instances.get());
      QueryCluster.awaitArchive(node);
      use.accept(node, node.entities(type));
    }
  }

  private void unindexed(Consumer<Entities<Unindexed>> use) {
    release(database.source(), Unindexed.class, Unindexed::new, (node, items) -> use.accept(items));
  }

  private void execute(String sql) {
    assertThatCode(() -> database.execute(sql)).doesNotThrowAnyException();
  }

  @Test
  void a_new_index_omits_deleted_entities_and_finds_their_successors() {
    unindexed(items -> {
      IntStream.range(0, 4).forEach(id -> items.get(id).resize(7));
      items.delete(1);
      items.delete(2);
    });

    release(database.source(), WithIndexes.class, WithIndexes::new, (node, items) -> {
      assertThat(QueryCluster.idsOnceIndexed(items.query().equalTo("origin", "unknown")))
          .containsExactly("0", "3");
      items.get(2).resize(7);
      assertThat(items.query().equalTo("length", 7).ids()).containsExactly("0", "2", "3");
    });
  }

  @Test
  @Tag("gate")
  void a_field_that_a_holder_lacks_fails_only_the_queries_that_use_it() {
    try (QueryCluster cluster = new QueryCluster("index-evolution", options -> options)) {
      ClusterSupervisor old = cluster.start("a", Unindexed.class, self -> new Unindexed());
      IntStream.range(0, 40).forEach(id -> old.entities(Unindexed.class).get(id).resize(id));
      Entities<WithIndexes> items = cluster
          .start("b", WithIndexes.class, self -> new WithIndexes())
          .entities(WithIndexes.class);

      assertThat(items.query().count()).isEqualTo(40);
      assertThat(items.query().lessThan("length", 3).orderBy("colour").ids())
          .containsExactly("0", "1", "2");
      assertThat(items.query().equalTo("colour", Colour.CRIMSON).sum("length"))
          .isEqualByComparingTo("780");
      assertThatThrownBy(items.query().equalTo("origin", "unknown")::count)
          .hasMessageContaining("SUPV07711");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @Tag("gate")
  void a_write_removes_the_former_values_although_the_driver_reports_no_counts(int uncountedFrom) {
    DataSource uncounted =
        Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
          Object result = real.proceed();
          if (result instanceof int[] counts && counts.length >= uncountedFrom) {
            Arrays.fill(counts, Statement.SUCCESS_NO_INFO);
          }
          return result;
        });
    Callable<Long> terms = () -> QueryCluster.number(
        database.source(),
        "SELECT COUNT(*) FROM supervised_index JOIN supervised_entry ON id = state_id");
    release(uncounted, WithIndexes.class, WithIndexes::new, (node, items) -> {
      for (int length : List.of(1, 2, 3)) {
        IntStream.range(0, 20)
            .mapToObj(
                id -> items.child(id).runAsync(item -> item.resize(length)).toCompletableFuture())
            .toList()
            .forEach(CompletableFuture::join);
      }
      assertThatCode(
              () -> assertThat(terms.call()).as("an id and three fields each").isEqualTo(80))
          .doesNotThrowAnyException();
    });
  }

  @Test
  void indexes_follow_new_releases_and_rollbacks() {
    unindexed(items -> IntStream.range(0, 300).forEach(id -> items.get(id).resize(id)));
    assertThatThrownBy(() -> database.execute("SELECT * FROM supervised_index"))
        .isInstanceOf(SQLException.class);

    AtomicBoolean stalled = new AtomicBoolean(true);
    DataSource slowBuild = TestDatabase.sourceOf(() -> {
      if (stalled.get() && Thread.currentThread().getName().contains("-maintenance")) {
        throw new SQLException("the background work waits");
      }
      return database.source().getConnection();
    });
    release(slowBuild, WithIndexes.class, WithIndexes::new, (node, items) -> {
      assertThatThrownBy(items.query()::count).hasMessageContainingAll("SUPV07720", " of 300");
      stalled.set(false);
      assertThat(QueryCluster.idsOnceIndexed(items.query().equalTo("colour", Colour.CRIMSON)))
          .hasSize(300);
      assertThat(items.query().equalTo("length", 7).page(Item.class, null, 5).rows())
          .containsExactly(new Item("7", 7, Colour.CRIMSON, "unknown"));
    });

    unindexed(items -> {
      items.get(1).resize(7);
      items.get(2).resize(-1);
      items.delete(7);
    });
    release(database.source(), WithIndexes.class, WithIndexes::new, (node, items) -> {
      assertThat(items.query().between("length", 1, 7).orderBy("length").ids())
          .containsExactly("3", "4", "5", "6", "1");
      execute("DELETE FROM supervised_index");
      assertThat(QueryCluster.idsOnceIndexed(items.query().lessThan("length", 1)))
          .containsExactly("0", "2");
    });

    release(database.source(), Migrated.class, Migrated::new, (node, items) -> {
      assertThatThrownBy(() -> QueryCluster.idsOnceIndexed(items.query().equalTo("length", 70)))
          .hasMessageContainingAll("SUPV07711", "item/2");
      items.delete(2);
      await()
          .atMost(TestTimeouts.SOON)
          .ignoreExceptionsInstanceOf(StateUnavailableException.class)
          .untilAsserted(
              () -> assertThat(items.query().equalTo("length", 70).ids()).containsExactly("1"));
    });
  }

  @Test
  void only_a_changed_value_writes_the_index_and_a_repair_or_restore_does_too(
      @TempDir Path folder) {
    release(database.source(), WithIndexes.class, WithIndexes::new, (node, items) -> {
      items.get(1).resize(1);
      items.get(2).resize(2);
      execute("ALTER TABLE supervised_index ADD CONSTRAINT frozen CHECK (1 = 0) NOCHECK");
      items.get(1).visit();
      execute("ALTER TABLE supervised_index DROP CONSTRAINT frozen");

      Path backup = folder.resolve("backup");
      BackupCluster.command(node, 0, "backup", backup);
      Path state = folder.resolve("state.json");
      assertThatCode(() -> Files.writeString(
              state,
              BackupCluster.command(node, 0, "state", "item/1").replace("unknown", "repaired")))
          .doesNotThrowAnyException();
      BackupCluster.command(node, 0, "replace-state", "item/1", state);
      assertThat(items.query().equalTo("origin", "repaired").ids()).containsExactly("1");

      assertThat(BackupCluster.command(
              node,
              0,
              "entities",
              "item",
              "--where=colour=BLUE",
              "--where=length>1",
              "--where=origin^=un",
              "--order=-length"))
          .contains("item/2", "unknown")
          .doesNotContain("item/1");
      assertThat(BackupCluster.command(node, 1, "entities", "item", "--where=colour=PINK"))
          .contains("SUPV07701", "CRIMSON");

      items.delete(1);
      items.delete(2);
      BackupCluster.command(node, 0, "restore", backup);
      assertThat(items
              .query()
              .equalTo("origin", "unknown")
              .orderByDescending("length")
              .ids())
          .containsExactly("2", "1");
    });
  }

  @Test
  @Tag("processes")
  void the_admin_page_filters_with_the_token(@TempDir Path profile) throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    try (QueryCluster cluster = new QueryCluster("index-evolution", options -> options);
        Chromium page = new Chromium(profile)) {
      ClusterSupervisor node = cluster.start("a", WithIndexes.class, self -> new WithIndexes());
      node.entities(WithIndexes.class).get("short").resize(1);
      node.entities(WithIndexes.class).get("long").resize(77);

      page.open(node.adminUrl().orElseThrow() + "?view=children", BackupCluster.TOKEN);
      page.awaitText("#entity-section", "item");

      page.evaluate(
          "(type => (type.value = 'item', type.dispatchEvent(new Event('input'))))(document.getElementById('entity-type'))");
      page.awaitText("#entities", "short", "long");
      page.type("#entity-search input", "length>5; colour=BLUE");
      page.evaluate("String(document.getElementById('entity-search').requestSubmit())");

      assertThat(page.awaitText("#entities", "long", "77", "BLUE")).doesNotContain("short");
    }
  }
}
