package hello.locks;

import io.supervised.SupervisedException;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.FencedSemaphores;
import io.supervised.lock.Hold;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;

@ApplicationScoped
public class Stock {

  public enum Outcome {
    DONE,
    BUSY,
    SUPERSEDED
  }

  private static final Duration PATIENCE = Duration.ofSeconds(1);

  @Inject
  FencedLocks locks;

  @Inject
  FencedSemaphores semaphores;

  @Inject
  Warehouse warehouse;

  @Inject
  DataSource database;

  /** Counts the stock and stores the total, in one thread of the cluster at a time. */
  public Outcome recount() throws InterruptedException, SQLException {
    Optional<Hold> hold = locks.tryLock("stock-count", PATIENCE);
    if (hold.isEmpty()) {
      return Outcome.BUSY;
    }
    try {
      long fence = hold.get().fence();
      boolean stored = update("UPDATE stock SET fence = ? WHERE fence < ?", fence, fence)
          && update("UPDATE stock SET total = ? WHERE fence = ?", warehouse.countAll(), fence);
      return stored ? Outcome.DONE : Outcome.SUPERSEDED;
    } finally {
      release(hold.get());
    }
  }

  /** Looks an item up, in three threads of the cluster at a time. Returns nothing if all are busy. */
  public Optional<Long> lookUp(String item) throws InterruptedException {
    Optional<Hold> permit = semaphores.tryAcquire("stock-lookups", 3, PATIENCE);
    if (permit.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(warehouse.count(item));
    } finally {
      release(permit.get());
    }
  }

  private static void release(Hold hold) {
    try {
      hold.close();
    } catch (SupervisedException unreachable) {
      // The node repeats the release in the background, and the outcome of the work stands.
    }
  }

  private boolean update(String sql, long value, long fence) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement update = connection.prepareStatement(sql)) {
      update.setLong(1, value);
      update.setLong(2, fence);
      return update.executeUpdate() == 1;
    }
  }
}
