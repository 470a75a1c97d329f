package io.supervised.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.DatabaseKind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/** Writes the files that {@link ReleasedDataTest} reads. It runs once for each release, with the classes of that release. */
final class ReleasedDataWriter {
  private static final String H2_SCRIPT =
      "SCRIPT SIMPLE NOPASSWORDS NOSETTINGS NOVERSION BLOCKSIZE 10000000";

  /** Unlike the output of {@code pg_dump}, its result can be run through JDBC. */
  private static final String POSTGRESQL_SCRIPT = """
      WITH tables AS (SELECT oid, relname FROM pg_class WHERE relkind = 'r' AND relname LIKE 'supervised%')
      SELECT line || ';' FROM (
        SELECT 1, format('CREATE TABLE %s (%s)', relname, (
            SELECT string_agg(concat_ws(' ', attname, format_type(atttypid, atttypmod),
                (SELECT 'COLLATE ' || quote_ident(collname) FROM pg_collation WHERE oid = attcollation AND collname <> 'default'),
                CASE WHEN attnotnull THEN 'NOT NULL' END), ', ' ORDER BY attnum)
            FROM pg_attribute WHERE attrelid = tables.oid AND attnum > 0 AND NOT attisdropped)) FROM tables
        UNION ALL SELECT 2, format('INSERT INTO supervised_entry SELECT (%L::supervised_entry).*', e) FROM supervised_entry e
        UNION ALL SELECT 2, format('INSERT INTO supervised_index SELECT (%L::supervised_index).*', i) FROM supervised_index i
        UNION ALL SELECT 3, format('ALTER TABLE %s ADD CONSTRAINT %s %s', relname, conname, pg_get_constraintdef(c.oid))
          FROM pg_constraint c JOIN tables ON tables.oid = conrelid
        UNION ALL SELECT 4, pg_get_indexdef(indexrelid) FROM pg_index JOIN tables ON tables.oid = indrelid
          WHERE indexrelid NOT IN (SELECT conindid FROM pg_constraint)
        UNION ALL SELECT 5, pg_get_functiondef(oid) FROM pg_proc WHERE proname LIKE 'supervised%'
        UNION ALL SELECT 6, pg_get_triggerdef(t.oid) FROM pg_trigger t JOIN tables ON tables.oid = tgrelid
      ) lines (step, line) ORDER BY step, line""";

  private ReleasedDataWriter() {}

  /** The arguments are the folder for the files, and an empty folder to work in. */
  public static void main(String[] arguments) throws IOException, SQLException {
    Path target = Path.of(arguments[0]);
    Path work = Path.of(arguments[1]);
    Path backup = work.resolve("bank.backup");
    try (ReleasedBank bank = new ReleasedBank()) {
      ClusterSupervisor node = bank.start(work);
      bank.populate();
      BackupCluster.command(node, 0, "backup", backup);
      Files.write(target.resolve("cursors.txt"), cursors(bank));
    }
    compress(Files.readAllBytes(backup), target.resolve("bank.backup.gz"));
    compress(Files.readAllBytes(onlyJournalIn(work)), target.resolve("bank.journal.gz"));
    compress(
        interruptedRestore(backup, work.resolve("restoring")),
        target.resolve("restoring.journal.gz"));
    compress(h2Tables().getBytes(US_ASCII), target.resolve("bank.sql.gz"));
    compress(postgreSqlTables().getBytes(UTF_8), target.resolve("bank.postgresql.gz"));
  }

  /** The journal of a node that is paused, and has loaded a part of the backup. */
  private static byte[] interruptedRestore(Path backup, Path store) throws IOException {
    try (ReleasedBank bank = new ReleasedBank()) {
      SteppedRestore restore =
          new SteppedRestore(bank.start(Files.createDirectory(store)), backup, false);
      assertThatThrownBy(() -> restore.halfway(SteppedRestore::fail))
          .hasMessageContaining("SUPV01466");
    }
    return Files.readAllBytes(onlyJournalIn(store));
  }

  /** The cursor after the first five rows of each query. */
  private static List<String> cursors(ReleasedBank bank) {
    return ReleasedLoans.pagedQueries(bank.loans()).entrySet().stream()
        .map(query -> GoldenFile.line(
            query.getKey(),
            query
                .getValue()
                .page(ReleasedLoans.Row.class, null, 5)
                .next()
                .orElseThrow()
                .getBytes(UTF_8)))
        .sorted()
        .toList();
  }

  private static Path onlyJournalIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> journals =
          files.filter(file -> file.toString().endsWith(".journal")).toList();
      if (journals.size() != 1) {
        throw new IllegalStateException("Expected one journal, but found " + journals);
      }
      return journals.get(0);
    }
  }

  private static String h2Tables() throws SQLException {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:written-bank;DB_CLOSE_DELAY=-1");
    populate(database, () -> {});
    return lines(database, H2_SCRIPT);
  }

  private static String postgreSqlTables() throws IOException, SQLException {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL)) {
      DataSource database = server.pool();
      String summarized =
          "SELECT COUNT(DISTINCT state_id) FROM supervised_index WHERE summary IS NOT NULL";
      populate(
          database,
          () -> await()
              .atMost(TestTimeouts.SOON)
              .until(
                  () -> lines(database, summarized).equals(ReleasedLoans.NUMBERS.size() + "\n")));
      return lines(database, POSTGRESQL_SCRIPT);
    }
  }

  /** Afterwards, the passivated children are in no node's memory. */
  private static void populate(DataSource database, Runnable beforeStop) {
    try (ReleasedBank bank = new ReleasedBank()) {
      ClusterSupervisor node = bank.start(database, ReleasedBank.STRICT);
      bank.populate();
      ArchiveProbe.archiveAll(List.of(node));
      beforeStop.run();
    }
  }

  private static String lines(DataSource database, String query) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      StringBuilder lines = new StringBuilder();
      while (rows.next()) {
        lines.append(rows.getString(1)).append('\n');
      }
      return lines.toString();
    }
  }

  private static void compress(byte[] content, Path file) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(content);
    }
  }
}
