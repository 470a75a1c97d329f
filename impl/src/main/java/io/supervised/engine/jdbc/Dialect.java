package io.supervised.engine.jdbc;

import io.supervised.engine.jdbc.EntryIndexes.Index;
import io.supervised.engine.jdbc.Statements.RowAction;
import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The SQL in which databases differ. Each database has one subclass, which overrides the usual forms of this class where it needs others. No other
 * class asks which database it has. Immutable.
 */
public abstract sealed class Dialect
    permits H2Dialect,
        MySqlDialect,
        OracleDialect,
        PostgreSqlDialect,
        SqlServerDialect,
        StandardDialect {

  static final String OUTBOX_OF_SUBJECT =
      " FROM supervised_outbox WHERE cluster_name = ? AND subject";

  /** The ways to write several rows of {@link Tables#ENTRY}, which {@code table.RowStatements} implements. */
  public enum RowWrites {
    /** JDBC batches in a transaction. */
    BATCHES,
    /** One statement with an array for each column. */
    ARRAYS,
    /** One statement each for the inserts, updates and deletes, with parameters for each row. */
    VALUE_LISTS
  }

  Dialect() {}

  /** The dialect of the server, as its driver names it. Needs no round trip. */
  public static Dialect of(Connection connection) throws SQLException {
    return DialectName.of(connection.getMetaData()).dialect();
  }

  /** Whether the tests run on the databases that get this dialect. */
  public boolean isTested() {
    return false;
  }

  /** Whether queries of entities use {@link Tables#INDEX}, which only the tested databases do. */
  public final boolean hasIndexTable() {
    return isTested();
  }

  /** The name on the command line. */
  @Override
  public final String toString() {
    return DialectName.of(this).toString();
  }

  // ---- tables

  String bytesType() {
    return "BLOB";
  }

  /** The type of bytes that can be part of a key. */
  String keyType(int length) {
    return "VARBINARY(" + length + ")";
  }

  /** The clause that makes a column distinguish {@code Prod} from {@code prod}, where that is not the default. */
  String exactCollation() {
    return "";
  }

  /** The collation clause of the primary key of {@link Tables#ENTRY}. */
  String entryIdCollation() {
    return "";
  }

  /** What follows {@code ADD} in each of the statements that add some columns to a table. */
  List<String> addedColumns(List<String> columns) {
    return List.of("(" + String.join(", ", columns) + ")");
  }

  String dropTable(String name) {
    return "DROP TABLE " + name;
  }

  /** Logs the flaws of an existing {@link Tables#ENTRY}. */
  void checkEntryTable(Connection connection) throws SQLException {}

  /**
   * Runs DDL in auto-commit mode, and makes it give up its wait for a lock within a second. A statement that waits for a long transaction, such as a
   * dump, makes all later statements on its table wait as well. The settings of the session stay as they were.
   */
  void executeWithBriefWait(Connection connection, String ddl) throws SQLException {
    Statements.execute(connection, ddl);
  }

  /** The same for a script, which has a session of its own. Where the database can loop in a script, the statement is repeated until it has its lock. */
  abstract String scriptWithBriefWait(String ddl);

  // ---- indexes

  /** The statement that creates one of the {@link EntryIndexes}; with {@code online}, without blocking writes where the database allows that. */
  String createIndex(Index index, boolean online) {
    return "CREATE INDEX " + index.definition();
  }

  /** Adds an index to a table that is in use. */
  void addIndex(Connection connection, Index index) throws SQLException {
    try {
      executeWithBriefWait(connection, createIndex(index, true));
    } catch (SQLException failed) {
      if (!refusesOnlineBuild(failed)) {
        throw failed;
      }
      JdbcLog.LOG.offlineBuild(index.name());
      executeWithBriefWait(connection, createIndex(index, false));
    }
  }

  /** The same for a script. */
  String scriptToAddIndex(Index index) {
    return scriptWithBriefWait(createIndex(index, true));
  }

  /** Whether a failure says that this edition of the database cannot build an index online. */
  boolean refusesOnlineBuild(SQLException failure) {
    return false;
  }

  /** The names of the usable indexes of {@link Tables#ENTRY}, in lower case. */
  List<String> usableIndexes(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    String table = database.storesUpperCaseIdentifiers() ? "SUPERVISED_ENTRY" : "supervised_entry";
    try (ResultSet indexes = database.getIndexInfo(
        connection.getCatalog(), connection.getSchema(), table, false, true)) {
      return EntryIndexes.namesIn(indexes);
    }
  }

  /** The statements that only applications with indexed fields need; with {@code online}, for tables that are in use. */
  public String scriptForQueries(boolean online) {
    return hasIndexTable() ? Tables.INDEX.script(this) : "";
  }

  /** Whether {@link #scriptForQueries} also has an index of the states and the {@link SummarySchema}, which make queries faster. */
  public boolean hasSummaries() {
    return false;
  }

  /** Creates the index of the states if it is missing. The usual index by bean already has them. */
  public void indexStates(Connection connection) throws SQLException {}

  // ---- transactions

  /** The isolation level of a connection, if its reads would see uncommitted rows or block writes. */
  OptionalInt unsuitableLevel(Connection connection) throws SQLException {
    int level = connection.getTransactionIsolation();
    boolean unsuitable = switch (level) {
      case Connection.TRANSACTION_READ_UNCOMMITTED, Connection.TRANSACTION_SERIALIZABLE -> true;
      case Connection.TRANSACTION_REPEATABLE_READ -> locksRepeatableReads();
      default -> false;
    };
    return unsuitable ? OptionalInt.of(level) : OptionalInt.empty();
  }

  /** Whether REPEATABLE READ locks the rows that it reads, instead of reading a snapshot. */
  boolean locksRepeatableReads() {
    return false;
  }

  /** Prepares the transaction of a read of many rows. */
  void beginScan(Connection connection) throws SQLException {}

  /** The statements that give one transaction an isolation level and an idle limit; empty if those belong to the session. */
  Optional<String> transactionSettings(String level, Duration maxIdle) {
    return Optional.empty();
  }

  /** The setting that ends an idle transaction after some seconds, if the session has one. */
  Optional<SessionSetting> idleSeconds() {
    return Optional.empty();
  }

  // ---- queries and writes

  /** The clause that limits the rows of an ordered query. */
  public String limit(int rows) {
    return " OFFSET 0 ROWS FETCH FIRST " + rows + " ROWS ONLY";
  }

  /** The expression for the length of a binary column. */
  public String byteLength(String column) {
    return "OCTET_LENGTH(" + column + ")";
  }

  /** Makes a text sort by the rules by which it compares. */
  public String comparable(String text) {
    return text;
  }

  /** A query that locks the rows that it finds. */
  public String lockingQuery(String selectFrom, String condition) {
    return selectFrom + " WHERE " + condition + " FOR UPDATE";
  }

  /** Makes the queries of a transaction use their indexes. Returns the clause that a query needs for the index that ends with a column. */
  public String preferIndexBy(Connection connection, String column) throws SQLException {
    return "";
  }

  /** As {@link Statements#queryIn}, for the values of a primary key. */
  public void queryByKeys(
      Connection connection, String select, List<String> keys, String suffix, RowAction action)
      throws SQLException {
    Statements.queryIn(connection, select, keys, suffix, action);
  }

  public RowWrites rowWrites() {
    return RowWrites.BATCHES;
  }

  /** Reads the rows of some subjects from {@link Tables#OUTBOX}; {@code suffix} orders and limits them. */
  public void queryOutbox(
      Connection connection,
      String columns,
      String cluster,
      List<String> subjects,
      String suffix,
      RowAction action)
      throws SQLException {
    Statements.query(
        connection,
        "SELECT " + columns + OUTBOX_OF_SUBJECT + " IN (?" + ", ?".repeat(subjects.size() - 1) + ")"
            + suffix,
        Stream.concat(Stream.of(cluster), subjects.stream()).toList(),
        action);
  }

  /**
   * Each statement names a whole key, because a scan would wait for the uncommitted rows of other transactions on MariaDB.
   * All nodes lock rows in the same order.
   */
  public void deleteFromOutbox(Connection connection, String cluster, List<Row> rows)
      throws SQLException {
    Statements.batch(
        connection,
        "DELETE" + OUTBOX_OF_SUBJECT + " = ? AND id = ?",
        rows.stream()
            .sorted(Comparator.comparing(Row::subject).thenComparing(Row::id))
            .toList(),
        row -> List.of(cluster, row.subject(), row.id()));
  }
}
