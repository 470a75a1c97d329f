package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The columns, indexes and trigger with which {@link Tables#INDEX} can have a summary of each passivated entity, from PostgreSQL 12 on. The
 * trigger drops a summary in the transaction that changes the entity's entry or state, whichever release or operator writes it. The connections
 * must be in auto-commit mode.
 */
public final class SummarySchema {

  private static final int FIRST_VERSION = 12;

  private static final List<String> COLUMNS = List.of(
      "ALTER TABLE supervised_entry ADD IF NOT EXISTS summary_tag BIGINT, ADD IF NOT EXISTS summary_peer VARCHAR(64)",
      "ALTER TABLE supervised_index ADD IF NOT EXISTS summary BYTEA");

  /** Depends neither on the search path of the writer, nor on the index table, which an operator may drop. */
  private static final String FUNCTION = """
      CREATE OR REPLACE FUNCTION supervised_drop_summary() RETURNS trigger LANGUAGE plpgsql
      SET search_path = pg_catalog SET enable_seqscan = off AS $$ BEGIN
        PERFORM set_config('search_path', quote_ident(TG_TABLE_SCHEMA), true);
        UPDATE supervised_entry SET summary_tag = NULL, summary_peer = NULL WHERE id IN (OLD.id, OLD.summary_peer);
        IF EXISTS (SELECT FROM pg_attribute WHERE attrelid = to_regclass('supervised_index') AND attname = 'summary') THEN
          UPDATE supervised_index SET summary = NULL WHERE state_id IN (OLD.id, OLD.summary_peer);
        END IF;
        RETURN NULL;
      END $$""".replaceAll(
          "\\s+", " "); // in a script, only a statement ends with a semicolon and a line break

  private record Index(String name, String definition) {
    String create(boolean online) {
      return "CREATE INDEX " + (online ? "CONCURRENTLY " : "") + "IF NOT EXISTS " + name + " ON "
          + definition;
    }
  }

  private static final List<Index> INDEXES = List.of(
      new Index(
          "supervised_entry_summaries",
          "supervised_entry (cluster_name, type_hash, summary_tag) WHERE status = 1"),
      new Index(
          "supervised_index_summaries", "supervised_index (term, entity_id) INCLUDE (summary)"));

  /** The second of the {@link #INDEXES} replaces the constraint. */
  private static final List<String> COMPLETION = List.of(
      "ALTER TABLE supervised_index DROP CONSTRAINT IF EXISTS supervised_index_term_entity_id_state_id_key",
      "DROP TRIGGER IF EXISTS supervised_drop_summary ON supervised_entry; CREATE TRIGGER supervised_drop_summary"
          + " AFTER UPDATE OF newness, content, supervisor_hash OR DELETE ON supervised_entry"
          + " FOR EACH ROW WHEN (OLD.summary_peer IS NOT NULL) EXECUTE FUNCTION supervised_drop_summary()");

  private static final String VALID_INDEX =
      "SELECT FROM pg_index WHERE indexrelid = to_regclass('%s') AND indisvalid";

  private static final String INSTALLATION =
      "SELECT concat_ws(' ', t.oid, t.xmin, e.relfilenode) FROM pg_class e JOIN pg_trigger t ON t.tgrelid = e.oid"
          + " JOIN pg_class i ON i.oid = to_regclass('supervised_index') AND i.relnamespace = e.relnamespace"
          + " WHERE e.oid = to_regclass('supervised_entry') AND t.tgname = 'supervised_drop_summary' AND t.tgenabled IN ('O', 'A')"
          + INDEXES.stream()
              .map(index -> " AND EXISTS (" + VALID_INDEX.formatted(index.name()) + ")")
              .collect(Collectors.joining());

  private SummarySchema() {}

  public static boolean isSupported(Connection connection) throws SQLException {
    return Dialect.of(connection).hasSummaries()
        && connection.getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION;
  }

  /**
   * Identifies the period in which the trigger has seen every change; empty unless the schema is complete. It changes when the trigger is replaced
   * or was disabled, and when the table is truncated or restored.
   */
  public static Optional<String> installation(Connection connection) throws SQLException {
    return Statements.texts(connection, INSTALLATION).stream().findFirst();
  }

  /** Creates what is missing. No statement makes writes wait for more than a second. */
  public static void install(Connection connection) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    Statements.execute(connection, FUNCTION);
    for (String ddl : COLUMNS) {
      dialect.executeWithBriefWait(connection, ddl);
    }
    for (Index index : INDEXES) {
      if (!Statements.exists(connection, VALID_INDEX.formatted(index.name()))) {
        EntryIndexes.buildConcurrently(connection, index.name(), index.create(true));
      }
    }
    for (String ddl : COMPLETION) {
      dialect.executeWithBriefWait(connection, ddl);
    }
    if (installation(connection).isEmpty()) {
      throw new SQLException("supervised_entry and supervised_index are not in the same schema");
    }
  }

  /** The statements of {@link #install}; with {@code online}, for tables that are in use. */
  static String script(Dialect dialect, boolean online) {
    return FUNCTION + ";\n"
        + locking(dialect, COLUMNS, online)
        + INDEXES.stream().map(index -> index.create(online) + ";\n").collect(Collectors.joining())
        + locking(dialect, COMPLETION, online);
  }

  private static String locking(Dialect dialect, List<String> statements, boolean online) {
    return statements.stream()
        .map(ddl -> online ? dialect.scriptWithBriefWait(ddl) : ddl + ";\n")
        .collect(Collectors.joining());
  }
}
