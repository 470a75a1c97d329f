package io.supervised.engine.registry.store.backend;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Direct access to single rows, for children whose state is written in the application's transaction. No exception contains state. Thread-safe. */
public interface TransactionalRows {

  /** Reads the committed entry of a key, outside the caller's transaction; null if there is none. */
  byte @Nullable [] read(String key) throws SQLException;

  /**
   * Replaces an entry if the row has the expected version, outside the caller's transaction. Waits briefly for a transaction that has
   * locked the row. On PostgreSQL and MariaDB, then ends its session, because a frozen previous owner would never release the lock.
   *
   * @param expected null if there must be no row
   * @throws SQLException if the outcome is unknown
   */
  boolean replace(String key, byte @Nullable [] expected, byte[] entry) throws SQLException;

  /**
   * Replaces an older entry within the transaction of the calling thread, and does not commit.
   *
   * @return false if the row is missing or not older
   * @throws SQLException also if the connection is not enlisted in a transaction
   */
  boolean updateInTransaction(String key, byte[] entry) throws SQLException;
}
