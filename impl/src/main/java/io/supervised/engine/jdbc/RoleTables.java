package io.supervised.engine.jdbc;

import io.supervised.engine.base.database.DatabaseRole;
import java.util.List;

/**
 * The tables of a {@link DatabaseRole}. The first can hold marks, the temporary rows by which nodes prove that they share the database. A
 * mark's {@code cluster_name} starts with {@code #}, which no cluster name can, so every release ignores the row.
 */
public record RoleTables(List<TableDefinition> all, String markColumn, String markRow) {

  public static RoleTables of(DatabaseRole role) {
    return switch (role) {
      case STORE ->
        new RoleTables(
            List.of(Tables.ENTRY),
            "id",
            "(id, cluster_name, newness, content) VALUES (?, '#proof', '-', ?)");
      case DISCOVERY ->
        new RoleTables(
            List.of(Tables.NODES, Tables.GENERATION),
            "cluster_name",
            "(cluster_name, node_id, host, port, beat, claims, ttl_millis)"
                + " VALUES (?, '-', '-', 0, 0, 0, 0)");
      case TIE_BREAKER ->
        new RoleTables(
            List.of(Tables.TIE_BREAKER),
            "cluster_name",
            "(cluster_name, part, version, content) VALUES (?, 0, 0, '-')");
    };
  }

  TableDefinition markTable() {
    return all.get(0);
  }

  String insertMark() {
    return "INSERT INTO " + markTable().name() + " " + markRow;
  }

  String fromMark() {
    return " FROM " + markTable().name() + " WHERE " + markColumn + " = ?";
  }
}
