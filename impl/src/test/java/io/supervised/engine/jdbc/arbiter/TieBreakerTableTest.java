package io.supervised.engine.jdbc.arbiter;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.arbiter.TieBreakerTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TieBreakerTableTest {

  private final TestDatabase database = new TestDatabase();
  private final TieBreakerTable table = new TieBreakerTable("shop");
  private Connection here;
  private Connection there;

  TieBreakerTableTest() throws SQLException {
    here = open();
    there = open();
  }

  private Connection open() throws SQLException {
    Connection connection = database.connect();
    connection.setAutoCommit(false);
    return connection;
  }

  @BeforeEach
  void createTable() throws SQLException {
    Tables.TIE_BREAKER.createIfMissing(here);
  }

  @AfterEach
  void close() throws SQLException {
    here.close();
    there.close();
    database.close();
  }

  @Test
  void a_cluster_that_has_no_row_reads_an_empty_one() throws SQLException {
    assertThat(table.read(here)).isEqualTo(new Row(0, ""));
  }

  @Test
  void a_write_is_visible_on_every_connection() throws SQLException {
    assertThat(table.replace(here, table.read(here), "one")).isTrue();
    assertThat(table.read(there)).isEqualTo(new Row(1, "one"));
    assertThat(table.replace(there, table.read(there), "two")).isTrue();
    here.rollback();
    assertThat(table.read(here)).isEqualTo(new Row(2, "two"));
  }

  @Test
  void only_one_of_two_concurrent_updates_succeeds() throws SQLException {
    table.replace(here, table.read(here), "before");
    Row read = table.read(here);
    assertThat(table.read(there)).isEqualTo(read);
    assertThat(table.replace(there, read, "there")).isTrue();
    assertThat(table.replace(here, read, "here")).isFalse();
    assertThat(table.read(here)).isEqualTo(new Row(2, "there"));
  }

  @Test
  void only_one_of_two_concurrent_inserts_succeeds() throws SQLException {
    assertThat(table.replace(there, new Row(0, ""), "there")).isTrue();
    assertThat(table.replace(here, new Row(0, ""), "here")).isFalse();
    assertThat(table.read(here)).isEqualTo(new Row(1, "there"));
  }

  @Test
  void a_text_of_any_length_is_read_as_it_was_written() throws SQLException {
    for (int length : new int[] {5_000, 1_999, 2_000, 2_001, 1, 3_999, 4_000, 0}) {
      String text = "x".repeat(length);
      assertThat(table.replace(here, table.read(here), text)).isTrue();
      assertThat(table.read(there).text()).as("length %d", length).isEqualTo(text);
      there.rollback();
    }
  }

  @Test
  void clusters_in_one_table_do_not_see_each_other() throws SQLException {
    TieBreakerTable other = new TieBreakerTable("shop-test");
    table.replace(here, table.read(here), "ours".repeat(1_000));
    other.replace(there, other.read(there), "theirs".repeat(1_000));
    other.replace(there, other.read(there), "theirs");
    assertThat(table.read(here)).isEqualTo(new Row(1, "ours".repeat(1_000)));
    assertThat(other.read(here)).isEqualTo(new Row(2, "theirs"));
  }

  @Test
  void a_row_without_its_last_part_is_refused_and_not_read_as_empty() throws SQLException {
    table.replace(here, table.read(here), "x".repeat(5_000));
    database.execute("DELETE FROM supervised_tie_breaker WHERE part = 2");
    assertThatThrownBy(() -> table.read(there))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("cluster 'shop'")
        .hasMessageContaining("incomplete");
  }

  @Test
  void a_read_that_sees_a_partial_write_is_repeated() throws SQLException {
    String text = "x".repeat(3_000);
    table.replace(here, table.read(here), text);
    database.execute("UPDATE supervised_tie_breaker SET part = 9 WHERE part = 1");
    Connection seeingHalf = TestDatabase.overriding(
        there,
        "rollback",
        during -> database.execute("UPDATE supervised_tie_breaker SET part = 1 WHERE part = 9"));
    assertThat(table.read(seeingHalf)).isEqualTo(new Row(1, text));
  }

  @Test
  void a_case_insensitive_database_refuses_a_second_cluster_with_a_colliding_name()
      throws SQLException {
    database.execute("ALTER TABLE supervised_tie_breaker ALTER COLUMN cluster_name"
        + " VARCHAR_IGNORECASE(200) NOT NULL");
    table.replace(here, table.read(here), "ours");
    assertThatThrownBy(() -> new TieBreakerTable("Shop").read(there))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("'Shop' from 'shop'");
    assertThat(table.read(here)).isEqualTo(new Row(1, "ours"));
  }

  @Test
  void a_row_without_its_first_part_is_refused() throws SQLException {
    table.replace(here, table.read(here), "x".repeat(3_000));
    database.execute("DELETE FROM supervised_tie_breaker WHERE part = 0");
    assertThatThrownBy(() -> table.read(there))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("incomplete");
  }

  @Test
  void nodes_can_create_the_missing_table_concurrently() throws Exception {
    ExecutorService nodes = Executors.newFixedThreadPool(2);
    try {
      for (int round = 0; round < 20; round++) {
        database.execute("DROP TABLE supervised_tie_breaker");
        CyclicBarrier together = new CyclicBarrier(2);
        Future<Row> one = nodes.submit(() -> makeAndRead(here, together));
        Future<Row> other = nodes.submit(() -> makeAndRead(there, together));
        assertThat(one.get(SOON.toSeconds(), SECONDS)).isEqualTo(new Row(0, ""));
        assertThat(other.get(SOON.toSeconds(), SECONDS)).isEqualTo(new Row(0, ""));
      }
    } finally {
      nodes.shutdownNow();
    }
  }

  private Row makeAndRead(Connection connection, CyclicBarrier together) throws Exception {
    together.await();
    Tables.TIE_BREAKER.createIfMissing(connection);
    Row row = table.read(connection);
    connection.rollback();
    return row;
  }
}
