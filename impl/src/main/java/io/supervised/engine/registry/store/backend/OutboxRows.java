package io.supervised.engine.registry.store.backend;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The messages that transactions have committed, until they are handed over. Only {@link #insert} joins a transaction. Thread-safe. */
public interface OutboxRows {

  /** Sorts before all subjects. It is not empty, because some databases treat an empty text as null. */
  String START = "-";

  /**
   * One message.
   *
   * @param subject a hash of 64 characters
   * @param id sorts in the order of sending
   * @param node the incarnation that has sent it
   * @param created in epoch milliseconds
   */
  @SuppressWarnings("ArrayRecordComponent") // rows are never compared
  record Row(String subject, String id, String node, long created, byte[] content) {}

  /** A row without its content. */
  record Header(String subject, String node, long created) {}

  /** The first rows of a subject, and whether it may have more. */
  record Page(List<Row> rows, boolean hasMore) {}

  /** Creates the table if it is missing. */
  void prepare() throws Exception;

  /**
   * Adds rows within the transaction of the calling thread.
   *
   * @return false if the data source does not join that transaction; nothing is written then
   */
  boolean insert(List<Row> rows) throws SQLException;

  /**
   * Keeps a connection for {@link #lastId} and the lookups of the store, or replaces it. A transaction that waits for such a read
   * has a connection itself, and many of them can hold the whole pool. Blocks while the pool has none.
   */
  default void reserveConnection() throws SQLException {}

  /** Ends a {@link #reserveConnection}. */
  default void releaseConnection() throws SQLException {}

  /** The greatest id among the committed rows of a subject; empty if it has none. */
  Optional<String> lastId(String subject) throws Exception;

  /** Reads committed rows in the order of their ids. */
  Page read(String subject) throws Exception;

  /**
   * Reads all committed rows of several subjects at once, each in the order of their ids. To bound its memory, it leaves out subjects,
   * at least those with large rows. A subject without rows has an empty list.
   */
  Map<String, List<Row>> readSmall(List<String> subjects) throws Exception;

  /** Lists at most {@code limit} committed rows in the order of their subjects, beginning after the given subject. */
  List<Header> listAfter(String subject, int limit) throws Exception;

  /** Deletes those of the rows that still exist. */
  void delete(List<Row> rows) throws Exception;
}
