package io.supervised.engine.jdbc.arbiter;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.TableDefinition;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** The rows of one cluster in the table of tie-breakers. Part 0 has the version for compare-and-set. */
record TieBreakerTable(String cluster) {

  private static final int MAX_PART_LENGTH = 2_000;
  private static final String END = ".";

  private static final int ATTEMPTS = 10;

  /**
   * The content of the rows at one moment.
   *
   * @param version 0 if there are none yet
   */
  record Row(long version, String text) {}

  /**
   * Reads what was written last.
   *
   * @throws SQLException also if a part is missing: an acceptor that forgets its promises would let both partitions continue
   */
  Row read(Connection connection) throws SQLException {
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      Optional<Row> whole = readOnce(connection);
      if (whole.isPresent()) {
        return whole.get();
      }
      connection.rollback(); // some databases show half of what another transaction writes
    }
    return readOnce(connection).orElseThrow(this::incompleteData);
  }

  private Optional<Row> readOnce(Connection connection) throws SQLException {
    StringBuilder text = new StringBuilder();
    long version = 0;
    try (PreparedStatement query =
        connection.prepareStatement("SELECT part, version, content, cluster_name"
            + " FROM supervised_tie_breaker WHERE cluster_name = ? ORDER BY part")) {
      query.setString(1, cluster);
      try (ResultSet rows = query.executeQuery()) {
        for (int part = 0; rows.next(); part++) {
          if (!cluster.equals(rows.getString(4))) {
            throw clusterNameCollision(rows.getString(4));
          }
          version = part == 0 ? rows.getLong(2) : version;
          if (rows.getInt(1) != part || rows.getLong(2) != version) {
            return Optional.empty();
          }
          text.append(rows.getString(3));
        }
      }
    }
    if (version == 0) {
      return Optional.of(new Row(0, ""));
    }
    int end = text.indexOf(END);
    return end < 0 ? Optional.empty() : Optional.of(new Row(version, text.substring(0, end)));
  }

  private SQLException clusterNameCollision(String other) {
    return new SQLException(
        "the database does not distinguish cluster '" + cluster + "' from '" + other
            + "', whose rows are in table supervised_tie_breaker. Rename one cluster, or use a"
            + " case-sensitive collation for column cluster_name");
  }

  private SQLException incompleteData() {
    return new SQLException("the data in table supervised_tie_breaker for cluster '" + cluster
        + "' is incomplete. If it was edited manually, take a backup unless the cluster has a store, stop all"
        + " its nodes, and delete its rows in that table");
  }

  /** Writes the text unless the row has changed since it was read, and returns whether it was written. */
  boolean replace(Connection connection, Row before, String text) throws SQLException {
    try {
      if (write(connection, before, text + END)) {
        connection.commit();
        return true;
      }
    } catch (SQLException failed) {
      if (!SqlErrors.isRolledBack(failed)) {
        throw failed;
      }
    }
    connection.rollback();
    return false;
  }

  private boolean write(Connection connection, Row before, String whole) throws SQLException {
    String first = whole.substring(0, Math.min(MAX_PART_LENGTH, whole.length()));
    boolean won = before.version() == 0
        ? insert(connection, 0, 1, first)
        : update(connection, before.version(), first);
    if (!won) {
      return false;
    }
    Statements.update(
        connection,
        "DELETE FROM supervised_tie_breaker WHERE cluster_name = ? AND part > 0",
        cluster);
    for (int part = 1; part * MAX_PART_LENGTH < whole.length(); part++) {
      int from = part * MAX_PART_LENGTH;
      String more = whole.substring(from, Math.min(from + MAX_PART_LENGTH, whole.length()));
      insert(connection, part, before.version() + 1, more);
    }
    return true;
  }

  private boolean update(Connection connection, long version, String content) throws SQLException {
    String sql = "UPDATE supervised_tie_breaker SET version = ?, content = ?"
        + " WHERE cluster_name = ? AND part = 0 AND version = ?";
    return Statements.update(connection, sql, version + 1, content, cluster, version) == 1;
  }

  private boolean insert(Connection connection, int part, long version, String content)
      throws SQLException {
    String sql =
        "INSERT INTO supervised_tie_breaker (cluster_name, part, version, content) VALUES (?, ?, ?, ?)";
    try {
      Statements.update(connection, sql, cluster, part, version, content);
      return true;
    } catch (SQLException present) {
      if (part == 0 && TableDefinition.isDuplicateKey(present)) {
        return false;
      }
      throw present;
    }
  }
}
