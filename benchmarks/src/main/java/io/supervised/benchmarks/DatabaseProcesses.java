package io.supervised.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The processes of a PostgreSQL server on this machine. Needs Linux. */
public record DatabaseProcesses(ProcessHandle postmaster) {
  private static final long NANOS_PER_TICK = TimeUnit.MILLISECONDS.toNanos(10);

  /** The fields of {@code /proc/PID/stat} between the name and {@code utime}. */
  private static final int FIELDS_BEFORE_TIMES = 11;

  /** {@code utime}, {@code stime}, and the same for the children that have ended. */
  private static final int TIMES = 4;

  /** Is empty for a server on another machine or in a container. */
  public static Optional<DatabaseProcesses> find(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet backend = statement.executeQuery("SELECT pg_backend_pid(), inet_client_port()")) {
      backend.next();
      // The title of a backend has its client's port, which rules out another process with that id.
      String port = "(" + backend.getInt(2) + ")";
      return ProcessHandle.of(backend.getLong(1))
          .filter(process ->
              read(process, "cmdline").filter(title -> title.contains(port)).isPresent())
          .flatMap(ProcessHandle::parent)
          .map(DatabaseProcesses::new);
    }
  }

  /** The CPU time of the whole server so far, including its background work. */
  public long processorNanos() {
    return NANOS_PER_TICK
        * Stream.concat(Stream.of(postmaster), postmaster.children())
            .flatMap(process -> read(process, "stat").stream())
            .mapToLong(DatabaseProcesses::ticks)
            .sum();
  }

  private static long ticks(String stat) {
    return Stream.of(stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1))
        .skip(FIELDS_BEFORE_TIMES)
        .limit(TIMES)
        .mapToLong(Long::parseLong)
        .sum();
  }

  private static Optional<String> read(ProcessHandle process, String file) {
    try {
      return Optional.of(Files.readString(
          Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }
}
