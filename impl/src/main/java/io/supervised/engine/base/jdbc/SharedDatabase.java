package io.supervised.engine.base.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** The database that this node uses in one role: its tables, and the marks that identify it. Thread-safe. */
public final class SharedDatabase {

  private static final Pattern IN_PROCESS = Pattern.compile(
      "jdbc:(h2:(?!tcp:|ssl:)|hsqldb:(?!hsqls?:|https?:)|derby:(?!//)|sqlite:|duckdb:)");

  private static final int CONTENT_BYTES = 1_000_000_000;

  private final DatabaseRole role;
  private final TransactionRunner transactions;
  private final Optional<TransactionRunner.Work<Boolean>> soleCopy;

  /** The supplier is asked for each connection. */
  public SharedDatabase(DatabaseRole role, Supplier<DataSource> dataSource) {
    this(role, dataSource, Optional.empty());
  }

  /** {@code soleCopy} implements {@link #isSoleCopy}; it is empty for a database that never has the only copy. */
  public SharedDatabase(
      DatabaseRole role,
      Supplier<DataSource> dataSource,
      Optional<TransactionRunner.Work<Boolean>> soleCopy) {
    this.soleCopy = soleCopy;
    this.role = role;
    this.transactions = new TransactionRunner(dataSource, role.markTable());
  }

  public DatabaseRole role() {
    return role;
  }

  /**
   * Creates the missing tables, and returns those that remain unusable. Warns if the database is in this process, is untested, or limits states.
   *
   * @param reported the untested products of which the node has warned, shared by all roles
   */
  List<UnusableTableException> prepare(Duration limit, Set<String> reported) throws Exception {
    return transactions.withoutSetup(limit, connection -> {
      Dialect dialect = Dialect.of(connection);
      String product = connection.getMetaData().getDatabaseProductName();
      if (!dialect.isTested() && reported.add(product)) {
        DatabaseLog.LOG.untested(product, dialect, DatabaseLog.LOG.untestedLacks());
      }
      if (isInProcess(String.valueOf(connection.getMetaData().getURL()))) {
        DatabaseLog.LOG.inProcess(role.key(), product);
      }
      List<UnusableTableException> unusable = new ArrayList<>();
      for (TableDefinition table : role.tables()) {
        try {
          table.createIfMissing(connection);
        } catch (UnusableTableException failed) {
          unusable.add(failed);
        }
      }
      if (dialect == Dialect.STANDARD && role == DatabaseRole.STORE && unusable.isEmpty()) {
        warnOfSmallColumn(connection);
      }
      return unusable;
    });
  }

  /** Earlier releases created the column with the database's default size. */
  private static void warnOfSmallColumn(Connection connection) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet none = query.executeQuery("SELECT content FROM supervised_entry WHERE 1 = 0")) {
      int bytes = none.getMetaData().getPrecision(1);
      if (bytes > 0 && bytes < CONTENT_BYTES) {
        DatabaseLog.LOG.smallColumn(bytes, Dialect.STANDARD.bytesType());
      }
    }
  }

  /** The names of those tables of the role that have no primary key. */
  public List<String> tablesWithoutKey(Duration limit) throws Exception {
    return transactions.withoutSetup(limit, connection -> {
      List<String> names = new ArrayList<>();
      for (TableDefinition table : role.tables()) {
        if (table.lacksKey(connection)) {
          names.add(table.name());
        }
      }
      return names;
    });
  }

  /** Whether the database has the only copy of passivated children, so that every member must use it. */
  public boolean isSoleCopy(Duration limit) throws Exception {
    return soleCopy.isPresent() && forProof(limit, soleCopy.get());
  }

  static boolean isInProcess(String url) {
    return IN_PROCESS.matcher(url).lookingAt();
  }

  /** Commits a new mark and returns it. No copy of the database that was made before contains it. */
  public String writeMark(Duration limit) throws Exception {
    String mark = "#proof-" + UUID.randomUUID();
    return forProof(limit, connection -> {
      try (PreparedStatement insert = connection.prepareStatement(role.insertMark())) {
        insert.setString(1, mark);
        if (role == DatabaseRole.STORE) {
          insert.setBytes(2, new byte[1]); // SQL has no portable binary literal
        }
        insert.executeUpdate();
      }
      connection.commit();
      return mark;
    });
  }

  public boolean hasMark(String mark, Duration limit) throws Exception {
    return forProof(
        limit, connection -> Statements.exists(connection, "SELECT 1" + role.fromMark(), mark));
  }

  public void removeMark(String mark, Duration limit) throws Exception {
    TransactionRunner.repeatingOnConflict(() -> transactions.withoutSetup(limit, connection -> {
      Statements.update(connection, "DELETE" + role.fromMark(), mark);
      connection.commit();
      return true;
    }));
  }

  /** A failure would end the start of a node, so a conflict with the running nodes must not count as one. */
  private <V> V forProof(Duration limit, TransactionRunner.Work<V> work) throws Exception {
    return TransactionRunner.repeatingOnConflict(() -> transactions.within(limit, work));
  }
}
