package io.supervised.engine.jdbc;

import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SharedDatabase;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** A {@link SharedDatabase} behind a data source. Thread-safe. */
public final class JdbcDatabase implements SharedDatabase {

  private static final Pattern IN_PROCESS = Pattern.compile(
      "jdbc:(h2:(?!tcp:|ssl:)|hsqldb:(?!hsqls?:|https?:)|derby:(?!//)|sqlite:|duckdb:)");

  private final DatabaseRole role;
  private final RoleTables tables;
  private final TransactionRunner transactions;
  private final Optional<TransactionRunner.Work<Boolean>> soleCopy;
  private final boolean mayBeInProcess;

  /** Unless {@code mayBeInProcess}, {@link #prepare} refuses a database that runs in this process. */
  public JdbcDatabase(DatabaseRole role, Supplier<DataSource> dataSource, boolean mayBeInProcess) {
    this(role, dataSource, Optional.empty(), mayBeInProcess);
  }

  /** {@code soleCopy} implements {@link #isSoleCopy}; it is empty for a database that never has the only copy. */
  public JdbcDatabase(
      DatabaseRole role,
      Supplier<DataSource> dataSource,
      Optional<TransactionRunner.Work<Boolean>> soleCopy,
      boolean mayBeInProcess) {
    this.mayBeInProcess = mayBeInProcess;
    this.soleCopy = soleCopy;
    this.role = role;
    this.tables = RoleTables.of(role);
    this.transactions = new TransactionRunner(dataSource, tables.markTable());
  }

  @Override
  public DatabaseRole role() {
    return role;
  }

  @Override
  public List<UnusableTable> prepare(Duration limit, Set<String> reported) throws Exception {
    return transactions.withoutSetup(limit, connection -> {
      Dialect dialect = Dialect.of(connection);
      String product = connection.getMetaData().getDatabaseProductName();
      if (!dialect.isTested() && reported.add(product)) {
        JdbcLog.LOG.untested(product, dialect, JdbcLog.LOG.untestedLacks());
      }
      if (!mayBeInProcess && isInProcess(String.valueOf(connection.getMetaData().getURL()))) {
        throw JdbcLog.LOG.inProcess(role.key(), product);
      }
      List<UnusableTable> unusable = new ArrayList<>();
      for (TableDefinition table : tables.all()) {
        try {
          table.createIfMissing(connection);
        } catch (UnusableTableException failed) {
          unusable.add(new UnusableTable(
              failed.table, dialect.toString(), String.valueOf(failed.getMessage())));
        }
      }
      if (role == DatabaseRole.STORE && unusable.isEmpty()) {
        dialect.checkEntryTable(connection);
      }
      return unusable;
    });
  }

  @Override
  public List<String> tablesWithoutKey(Duration limit) throws Exception {
    return transactions.withoutSetup(limit, connection -> {
      List<String> names = new ArrayList<>();
      for (TableDefinition table : tables.all()) {
        if (table.lacksKey(connection)) {
          names.add(table.name());
        }
      }
      return names;
    });
  }

  @Override
  public boolean isSoleCopy(Duration limit) throws Exception {
    return soleCopy.isPresent() && forProof(limit, soleCopy.get());
  }

  static boolean isInProcess(String url) {
    return IN_PROCESS.matcher(url).lookingAt();
  }

  @Override
  public String writeMark(Duration limit) throws Exception {
    String mark = "#proof-" + UUID.randomUUID();
    return forProof(limit, connection -> {
      try (PreparedStatement insert = connection.prepareStatement(tables.insertMark())) {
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

  @Override
  public boolean hasMark(String mark, Duration limit) throws Exception {
    return forProof(
        limit, connection -> Statements.exists(connection, "SELECT 1" + tables.fromMark(), mark));
  }

  @Override
  public void removeMark(String mark, Duration limit) throws Exception {
    TransactionRunner.repeatingOnConflict(() -> transactions.withoutSetup(limit, connection -> {
      Statements.update(connection, "DELETE" + tables.fromMark(), mark);
      connection.commit();
      return true;
    }));
  }

  /** A failure would end the start of a node, so a conflict with the running nodes must not count as one. */
  private <V> V forProof(Duration limit, TransactionRunner.Work<V> work) throws Exception {
    return TransactionRunner.repeatingOnConflict(() -> transactions.within(limit, work));
  }
}
