package io.supervised.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.supervised.engine.testing.BackupCluster;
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
import org.h2.jdbcx.JdbcDataSource;

/** Writes the files that {@link ReleasedDataTest} reads. It runs once for each release, with the classes of that release. */
final class ReleasedDataWriter {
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
    }
    compress(Files.readAllBytes(backup), target.resolve("bank.backup.gz"));
    compress(Files.readAllBytes(onlyJournalIn(work)), target.resolve("bank.journal.gz"));
    compress(strictTable().getBytes(US_ASCII), target.resolve("bank.sql.gz"));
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

  /** Returns an SQL script of the database, in which the passivated children are in no node's memory. */
  private static String strictTable() throws SQLException {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:written-bank");
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      try (ReleasedBank bank = new ReleasedBank()) {
        ClusterSupervisor node = bank.start(database, ReleasedBank.STRICT);
        bank.populate();
        ArchiveProbe.archiveAll(List.of(node));
      }
      StringBuilder script = new StringBuilder();
      try (ResultSet lines = statement.executeQuery(
          "SCRIPT SIMPLE NOPASSWORDS NOSETTINGS NOVERSION BLOCKSIZE 10000000")) {
        while (lines.next()) {
          script.append(lines.getString(1)).append('\n');
        }
      }
      return script.toString();
    }
  }

  private static void compress(byte[] content, Path file) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(content);
    }
  }
}
