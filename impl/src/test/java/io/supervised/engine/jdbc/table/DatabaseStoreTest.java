package io.supervised.engine.jdbc.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.store.Store;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Entries that nodes write to the application's database are available to nodes that start later. */
class DatabaseStoreTest {

  private static final byte[] OLD = TestFrames.running(9);
  private static final byte[] NEW = TestFrames.running(10);

  private final TestDatabase database = createDatabase();

  TestDatabase createDatabase() {
    return new TestDatabase();
  }

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @Test
  void the_newest_entry_of_each_child_wins_regardless_of_write_order() throws Exception {
    Store one = store("shop", 64);
    Store other = store("shop", 64);
    one.open("a");
    other.open("b");
    one.start(present -> present.accept("cart", NEW), _ -> null);
    one.catchUp();
    other.start(present -> present.accept("cart", OLD), _ -> null);
    other.catchUp();
    other.write("bill", OLD).toCompletableFuture().get();
    one.write("bill", NEW).toCompletableFuture().get();
    one.close();
    other.close();
    assertThat(store("shop", 64).open("c"))
        .containsOnly(Map.entry("cart", NEW), Map.entry("bill", NEW));
  }

  /** Rows of earlier versions must stay readable. Rows are added here, and never changed or removed. */
  @Test
  void a_row_of_the_first_format_is_read() throws Exception {
    store("shop", 64).open("a");
    database.execute("INSERT INTO supervised_entry (id, cluster_name, newness, content)"
        + " VALUES ('any', 'shop', '0', CAST(X'0000000100000040000000046361727407' AS BLOB))");
    assertThat(store("shop", 64).open("a")).containsOnly(Map.entry("cart", new byte[] {7}));
  }

  @Test
  void clusters_that_share_a_table_are_isolated() {
    Store shop = store("shop", 64);
    shop.open("a");
    shop.start(present -> present.accept("cart", OLD), _ -> null);
    shop.catchUp();
    shop.close();
    assertThat(store("Shop", 64).open("a")).isEmpty();
    assertThatThrownBy(() -> store("shop", 256).open("a"))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.segments=64");
  }

  @Test
  void a_missing_data_source_fails_the_start() {
    Store lost = DatabaseStore.in(
        () -> {
          throw new IllegalStateException("no data source 'orders'");
        },
        "shop",
        64,
        Clock.systemUTC(),
        true);
    assertThatThrownBy(() -> lost.open("a"))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("no data source 'orders'");
  }

  private Store store(String cluster, int segments) {
    return DatabaseStore.in(database::source, cluster, segments, Clock.systemUTC(), true);
  }
}
