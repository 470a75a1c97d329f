package io.supervised.engine.base.jdbc;

import java.util.List;

/**
 * A purpose for which all members must use the same database.
 *
 * <p>Each role can hold marks, the temporary rows by which nodes prove that. A mark's {@code cluster_name} starts with
 * {@code #}, which no cluster name can, so every release ignores the row. The names of the constants are wire format.
 */
public enum DatabaseRole {
  STORE(
      "supervised.store.data-source",
      List.of(Tables.ENTRY),
      "id",
      "(id, cluster_name, newness, content) VALUES (?, '#proof', '-', ?)"),
  DISCOVERY(
      "supervised.transport.data-source",
      List.of(Tables.NODES, Tables.GENERATION),
      "cluster_name",
      "(cluster_name, node_id, host, port, beat, claims, ttl_millis)"
          + " VALUES (?, '-', '-', 0, 0, 0, 0)"),
  TIE_BREAKER(
      "supervised.quorum.data-source",
      List.of(Tables.TIE_BREAKER),
      "cluster_name",
      "(cluster_name, part, version, content) VALUES (?, 0, 0, '-')");

  private final String key;

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of constants
  private final List<TableDefinition> tables;

  private final String markColumn;
  private final String markRow;

  DatabaseRole(String key, List<TableDefinition> tables, String markColumn, String markRow) {
    this.key = key;
    this.tables = tables;
    this.markColumn = markColumn;
    this.markRow = markRow;
  }

  /** The configuration key that names the data source. */
  public String key() {
    return key;
  }

  public List<TableDefinition> tables() {
    return tables;
  }

  /** Whether a node needs this database to start. */
  public boolean isRequired() {
    return this != TIE_BREAKER;
  }

  TableDefinition markTable() {
    return tables.get(0);
  }

  String insertMark() {
    return "INSERT INTO " + markTable().name() + " " + markRow;
  }

  String fromMark() {
    return " FROM " + markTable().name() + " WHERE " + markColumn + " = ?";
  }
}
