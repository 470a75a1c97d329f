package io.supervised.engine.base.database;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The database that this node uses in one role: its tables, and the marks that identify it. Each method blocks for at most its limit, and throws
 * if the database fails. Thread-safe.
 */
public interface SharedDatabase {

  /** A table that can neither be read nor created. */
  record UnusableTable(String name, String dialect, String reason) {}

  DatabaseRole role();

  /**
   * Creates the missing tables, and returns those that remain unusable. Warns if the database is untested, or limits states.
   *
   * @param reported the untested products of which the node has warned, shared by all roles
   * @throws io.supervised.StartupException if the database is in this process, and must not be
   */
  List<UnusableTable> prepare(Duration limit, Set<String> reported) throws Exception;

  /** The names of those tables of the role that have no primary key. */
  List<String> tablesWithoutKey(Duration limit) throws Exception;

  /** Whether the database has the only copy of passivated children, so that every member must use it. */
  boolean isSoleCopy(Duration limit) throws Exception;

  /** Commits a new mark and returns it. No copy of the database that was made before contains it. */
  String writeMark(Duration limit) throws Exception;

  boolean hasMark(String mark, Duration limit) throws Exception;

  void removeMark(String mark, Duration limit) throws Exception;
}
