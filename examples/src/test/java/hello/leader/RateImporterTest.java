package hello.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.supervised.Token;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    discovery = false,
    beans = {
      RateImporter.class,
      RateImporterTest.TestFeed.class,
      RateImporterTest.RecordingTable.class,
      RateImporterTest.Database.class
    })
class RateImporterTest {

  @Singleton
  static class TestFeed extends RateFeed {
    final BlockingQueue<BigDecimal> rates = new LinkedBlockingQueue<>();

    @Override
    public BigDecimal next() throws InterruptedException {
      return rates.take();
    }
  }

  @Singleton
  static class RecordingTable extends RateTable {
    final BlockingQueue<Boolean> accepted = new LinkedBlockingQueue<>();

    @Override
    public boolean write(BigDecimal rate, Token token) throws SQLException {
      boolean written = super.write(rate, token);
      accepted.add(written);
      return written;
    }
  }

  @Singleton
  static class Database {
    @Produces
    static DataSource shared() {
      JdbcDataSource database = new JdbcDataSource();
      database.setURL("jdbc:h2:mem:rates;DB_CLOSE_DELAY=-1");
      return database;
    }
  }

  @BeforeEach
  void createTable() throws SQLException {
    try (Connection connection = Database.shared().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("""
          DROP TABLE IF EXISTS exchange_rate;
          CREATE TABLE exchange_rate (
            currency CHAR(3) PRIMARY KEY, rate DECIMAL(12, 6),
            round_no BIGINT, proposer VARCHAR(36), grant_no BIGINT, restart_no BIGINT);
          INSERT INTO exchange_rate VALUES ('USD', NULL, 0, '0', 0, 0);
          """);
    }
  }

  @Test
  void another_node_leads_when_the_leader_is_killed(TestCluster cluster) throws Exception {
    TestNode first = cluster.nodeOf("rateImporter");
    for (TestNode node : cluster.nodes()) {
      assertEquals(first.name(), node.get(RateImporter.class).leader());
    }
    assertTrue(publish(first, 1));

    first.kill();
    TestNode second = cluster.nodeOf("rateImporter");
    assertEquals(second.name(), cluster.another(second).get(RateImporter.class).leader());
    assertTrue(publish(second, 2));
    assertEquals(2, storedRate());
  }

  @Test
  void a_paused_leader_cannot_overwrite_its_successor(TestCluster cluster) throws Exception {
    TestNode first = cluster.nodeOf("rateImporter");
    assertTrue(publish(first, 1));

    first.pause();
    assertTrue(publish(cluster.nodeOf("rateImporter"), 3));
    assertFalse(publish(first, 2));
    assertEquals(3, storedRate());
  }

  /** Gives a rate to the loop on a node, and returns whether the database has accepted it. */
  private static boolean publish(TestNode node, int rate) throws InterruptedException {
    node.get(TestFeed.class).rates.add(BigDecimal.valueOf(rate));
    return node.get(RecordingTable.class).accepted.take();
  }

  private static int storedRate() throws SQLException {
    try (Connection connection = Database.shared().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT rate FROM exchange_rate")) {
      assertTrue(row.next());
      return row.getInt(1);
    }
  }
}
