package hello.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hello.locks.Stock.Outcome;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.FencedSemaphores;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {
      Stock.class,
      StockTest.SlowWarehouse.class,
      StockTest.Database.class,
      FencedLocks.class,
      FencedSemaphores.class
    })
class StockTest {

  /** Answers a request once the test supplies a quantity. */
  @Singleton
  static class SlowWarehouse extends Warehouse {
    final Semaphore requests = new Semaphore(0);
    final BlockingQueue<Long> answers = new LinkedBlockingQueue<>();

    @Override
    public long countAll() throws InterruptedException {
      requests.release();
      return answers.take();
    }

    @Override
    public long count(String item) throws InterruptedException {
      return countAll();
    }
  }

  @Singleton
  static class Database {
    @Produces
    static DataSource shared() {
      JdbcDataSource database = new JdbcDataSource();
      database.setURL("jdbc:h2:mem:stock;DB_CLOSE_DELAY=-1");
      return database;
    }
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();

  @BeforeEach
  void createTable() throws SQLException {
    try (Connection connection = Database.shared().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("""
          DROP TABLE IF EXISTS stock;
          CREATE TABLE stock (total BIGINT, fence BIGINT);
          INSERT INTO stock VALUES (0, 0);
          """);
    }
  }

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  @Test
  void a_holder_that_has_lost_the_lock_cannot_overwrite_its_successor(TestCluster cluster)
      throws Exception {
    TestNode holder = cluster.node(0);
    Stock other = cluster.node(1).get(Stock.class);
    SlowWarehouse slow = holder.get(SlowWarehouse.class);
    Future<Outcome> late = threads.submit(holder.get(Stock.class)::recount);
    slow.requests.acquire();
    assertEquals(Outcome.BUSY, other.recount());

    holder.kill(); // the thread of the test continues, as one on a paused node would
    cluster.node(1).get(SlowWarehouse.class).answers.add(2L);
    Outcome outcome;
    do {
      outcome = other.recount();
    } while (outcome == Outcome.BUSY);
    assertEquals(Outcome.DONE, outcome);

    slow.answers.add(1L);
    assertEquals(Outcome.SUPERSEDED, late.get());
    assertEquals(2, storedTotal());
  }

  @Test
  void three_lookups_run_at_once_and_a_killed_node_frees_its_permits(TestCluster cluster)
      throws Exception {
    TestNode holder = cluster.node(0);
    Stock busy = holder.get(Stock.class);
    Stock other = cluster.node(1).get(Stock.class);
    for (int lookup = 0; lookup < 3; lookup++) {
      var _ = threads.submit(() -> busy.lookUp("tea"));
      holder.get(SlowWarehouse.class).requests.acquire();
    }
    assertEquals(Optional.empty(), other.lookUp("tea"));

    holder.kill();
    for (long lookup = 0; lookup < 4; lookup++) { // each returns its permit
      cluster.node(1).get(SlowWarehouse.class).answers.add(lookup);
      Optional<Long> found;
      do {
        found = other.lookUp("tea");
      } while (found.isEmpty());
      assertEquals(Optional.of(lookup), found);
    }
  }

  private static long storedTotal() throws SQLException {
    try (Connection connection = Database.shared().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT total FROM stock")) {
      assertTrue(row.next());
      return row.getLong(1);
    }
  }
}
