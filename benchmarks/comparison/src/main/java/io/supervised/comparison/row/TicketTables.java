package io.supervised.comparison.row;

import io.supervised.comparison.Ticket;
import io.supervised.comparison.Waiting;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Loads many {@link Ticket}s into PostgreSQL in bulk. Calls would take ten minutes for a million, so it copies the rows that Supervised has
 * written for ticket 0, and replaces the id and the values in their bytes. The copies keep the segment of the original, which no query reads.
 */
record TicketTables(String url) {
  private static final Duration SUMMARIES_LIMIT = Duration.ofMinutes(15);

  private static final String PASSIVATED =
      "FROM supervised_entry WHERE cluster_name = 'comparison' AND status = 1"
          + " AND type_hash = left(encode(sha256('ticket/'), 'hex'), 16)";

  private static final String TICKETS = """
      SELECT 't' || lpad(n::text, 7, '0') AS name, (ARRAY['OPEN', 'PAID', 'SENT', 'DONE', 'VOID'])[n %% 5 + 1] AS status,
        'c' || lpad((n %% %d)::text, 7, '0') AS customer, %d::bigint + n AS placed
      FROM generate_series(%d, %d) n""";

  private static final String FUNCTIONS = """
      CREATE FUNCTION row_id(key text) RETURNS text LANGUAGE sql AS
        $$ SELECT encode(sha256('comparison\\000'::bytea || key::bytea), 'hex') $$;
      CREATE FUNCTION iso(seconds bigint) RETURNS bytea LANGUAGE sql AS
        $$ SELECT to_char(to_timestamp(seconds) AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS')::bytea $$;
      CREATE FUNCTION swap(bytes bytea, original bytea, copy bytea) RETURNS bytea LANGUAGE sql AS
        $$ SELECT CASE position(original IN bytes) WHEN 0 THEN bytes ELSE overlay(bytes PLACING copy FROM position(original IN bytes)) END $$""";

  /** Each level is a subquery of its own, or the inlined function would evaluate the inner ones repeatedly. */
  private static final String ENTRIES = """
      INSERT INTO supervised_entry
      SELECT row_id(CASE e.status WHEN 2 THEN chr(4) ELSE '' END || 'ticket/' || name), cluster_name, newness, swap(c, '2030-01-01T00:00:00', iso(placed)),
        e.status, segment_no, indexed_newness, bean_hash, supervisor_hash, type_hash, due_at, round_no
      FROM (%s) t, (SELECT * FROM supervised_entry WHERE status > 0 OFFSET 0) e,
        LATERAL (SELECT swap(content, 't0000000', name::bytea) a OFFSET 0) a,
        LATERAL (SELECT swap(a, 'OPEN', t.status::bytea) b OFFSET 0) b,
        LATERAL (SELECT swap(b, 'c0000000', customer::bytea) c OFFSET 0) c""";

  private static final String TERMS = """
      INSERT INTO supervised_index
      SELECT state, CASE length(term) WHEN 17 THEN swap(term, 'OPEN', status::bytea) WHEN 21 THEN swap(term, 'c0000000', customer::bytea)
        WHEN 29 THEN overlay(term PLACING int4send(placed::int) FROM 18) ELSE term END, name::bytea, entry
      FROM (SELECT *, row_id(chr(4) || 'ticket/' || name) state, row_id('ticket/' || name) entry FROM (%s) t OFFSET 0) t,
        (SELECT term FROM supervised_index WHERE entry_id <> '-' OFFSET 0) i""";

  /** The statements that drop and create each index of the two tables. */
  private static final String INDEXES = """
      SELECT CASE WHEN c.oid IS NULL THEN 'DROP INDEX ' || indexrelid::regclass
          ELSE 'ALTER TABLE ' || indrelid::regclass || ' DROP CONSTRAINT ' || conname END,
        CASE WHEN c.oid IS NULL THEN pg_get_indexdef(indexrelid)
          ELSE 'ALTER TABLE ' || indrelid::regclass || ' ADD ' || pg_get_constraintdef(c.oid) END,
        indrelid = 'supervised_entry'::regclass
      FROM pg_index LEFT JOIN pg_constraint c ON conindid = indexrelid
      WHERE indrelid IN ('supervised_entry'::regclass, 'supervised_index'::regclass)""";

  private static String tickets(int from, int to) {
    return TICKETS.formatted(Ticket.CUSTOMERS, Ticket.FIRST_PLACED, from, to - 1);
  }

  /** The peer has an index on each column, as the entity has. */
  void loadPlain(int count) throws SQLException {
    execute(List.of(
        "CREATE UNLOGGED TABLE ticket AS SELECT name AS id, status, customer, to_timestamp(placed) AS placed FROM ("
            + tickets(0, count) + ") t",
        "ALTER TABLE ticket ADD PRIMARY KEY (id)",
        "CREATE INDEX ON ticket (status)",
        "CREATE INDEX ON ticket (customer)",
        "CREATE INDEX ON ticket (placed)",
        "VACUUM ANALYZE ticket"));
  }

  boolean havePlain() throws SQLException {
    return finds("SELECT 1 WHERE to_regclass('ticket') IS NOT NULL");
  }

  /** Whether the tables are complete, and the first ticket is passivated. */
  boolean haveOriginal() throws SQLException {
    return finds("SELECT 1 FROM supervised_entry WHERE status = 1 AND EXISTS"
        + " (SELECT 1 FROM pg_trigger WHERE tgrelid = 'supervised_entry'::regclass)");
  }

  /** Waits until a running node has written the summary of each copy, and does what autovacuum would do next. */
  void awaitSummaries() throws Exception {
    long begun = System.nanoTime();
    Waiting.until(
        "the summaries of all tickets",
        SUMMARIES_LIMIT,
        Duration.ofSeconds(2),
        () -> finds(
            "SELECT 1 WHERE (SELECT MIN(summary_tag) = MAX(summary_tag) %1$s) AND NOT EXISTS (SELECT 1 %1$s AND summary_tag IS NULL)"
                .formatted(PASSIVATED)));
    System.err.printf(
        "The summaries took %d s%n", Duration.ofNanos(System.nanoTime() - begun).toSeconds());
    execute(List.of("VACUUM ANALYZE supervised_entry, supervised_index"));
  }

  private boolean finds(String query) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      return found.next();
    }
  }

  /** No node may run meanwhile. */
  void copyOriginal(int count) throws Exception {
    List<String> preparation = new ArrayList<>(List.of(
        FUNCTIONS,
        "ALTER TABLE supervised_entry SET UNLOGGED",
        "ALTER TABLE supervised_index SET UNLOGGED"));
    List<String> entries = new ArrayList<>(List.of(ENTRIES.formatted(tickets(1, count))));
    List<String> terms = new ArrayList<>(List.of(TERMS.formatted(tickets(1, count))));
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet indexes = statement.executeQuery(INDEXES)) {
      while (indexes.next()) {
        preparation.add(indexes.getString(1));
        (indexes.getBoolean(3) ? entries : terms).add(indexes.getString(2));
      }
    }
    entries.add("VACUUM ANALYZE supervised_entry");
    terms.add("VACUUM ANALYZE supervised_index");
    execute(preparation);
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      for (Future<Boolean> table : threads.invokeAll(
          List.<Callable<Boolean>>of(() -> execute(entries), () -> execute(terms)))) {
        table.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  private Connection connect() throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    connection.setSchema(WorkloadCalls.SCHEMA);
    return connection;
  }

  private boolean execute(List<String> statements) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("SET maintenance_work_mem = '1GB'");
      for (String sql : statements) {
        statement.execute(sql);
      }
      return true;
    }
  }
}
