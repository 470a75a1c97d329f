package io.supervised.engine.cluster.arbiter;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;

/** A database server that is installed on this machine, run on loopback with a folder of its own below {@code target}. */
public final class DatabaseServer implements AutoCloseable {

  /** The supported servers. */
  public enum Kind {
    POSTGRESQL("jdbc:postgresql://127.0.0.1:%d/postgres?user=test") {
      @Override
      List<String> prepare(Path folder) {
        return asOrdinaryUser(
            folder, program("initdb"), "-D", folder, "-U", "test", "-A", "trust", "--no-sync");
      }

      @Override
      List<String> run(Path folder, int port) {
        return asOrdinaryUser(
            folder,
            program("postgres"),
            "-D",
            folder,
            "-h",
            "127.0.0.1",
            "-p",
            port,
            "-k",
            "",
            "-F");
      }

      /** The server refuses to run as root. */
      private List<String> asOrdinaryUser(Path folder, Object... command) {
        List<String> words = words(command);
        if (isRoot()) {
          DatabaseServer.run(folder, words("chown", "postgres", folder));
          words.addAll(
              0, List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        return words;
      }
    },

    /** Has its own temporary folder, since a starting server deletes the temporary tables that it finds there. */
    MARIADB("jdbc:mariadb://127.0.0.1:%d/test?user=root&createDatabaseIfNotExist=true") {
      @Override
      List<String> prepare(Path folder) {
        return asThisUser(
            program("mariadb-install-db"),
            "--no-defaults",
            "--datadir=" + folder,
            "--tmpdir=" + folder,
            "--auth-root-authentication-method=normal",
            "--skip-test-db");
      }

      @Override
      List<String> run(Path folder, int port) {
        return asThisUser(
            program("mariadbd"),
            "--no-defaults",
            "--datadir=" + folder,
            "--tmpdir=" + folder,
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--socket=s");
      }
    },
    /** Found in {@code $MYSQL_BIN} or {@code /opt/mysql/bin}, since a {@code mysqld} in the path may be MariaDB. */
    MYSQL(
        "jdbc:mysql://127.0.0.1:%d/test?user=root&createDatabaseIfNotExist=true&sslMode=DISABLED") {
      @Override
      List<String> prepare(Path folder) {
        return mysqld(folder, "--initialize-insecure");
      }

      @Override
      List<String> run(Path folder, int port) {
        return mysqld(
            folder, "--bind-address=127.0.0.1", "--port=" + port, "--socket=s", "--mysqlx=OFF");
      }

      private List<String> mysqld(Path folder, String... options) {
        Path program =
            Path.of(System.getenv().getOrDefault("MYSQL_BIN", "/opt/mysql/bin"), "mysqld");
        assumeTrue(Files.isExecutable(program), program + " is not installed");
        List<String> words = asThisUser(
            program,
            "--no-defaults",
            "--datadir=" + folder,
            "--innodb-redo-log-capacity=32M",
            "--skip-log-bin");
        words.addAll(List.of(options));
        return words;
      }
    };

    private final String url;

    Kind(String url) {
      this.url = url;
    }

    abstract List<String> prepare(Path folder);

    abstract List<String> run(Path folder, int port);
  }

  private static final Map<Kind, Path> TEMPLATES = new ConcurrentHashMap<>();

  private final Path folder;
  private final String url;
  private final Kind kind;
  private final int port = TestPorts.draw();
  private Process process;

  /** Skips the test if this machine has no such server, or the build no driver for it. */
  public DatabaseServer(Kind kind) throws IOException {
    this.kind = kind;
    url = String.format(kind.url, port);
    assumeTrue(
        DriverManager.drivers().anyMatch(driver -> {
          try {
            return driver.acceptsURL(url);
          } catch (SQLException no) {
            return false;
          }
        }),
        "no driver for " + kind);
    folder = newFolder();
    run(folder, words("cp", "-Rp", template(kind) + "/.", folder));
    startAgain();
  }

  private static Path newFolder() throws IOException {
    return Files.createTempDirectory(
        Files.createDirectories(Path.of("target").toAbsolutePath()), "database");
  }

  /** The files of an empty server, which take it seconds to create. */
  private static Path template(Kind kind) throws IOException {
    synchronized (kind) {
      if (!TEMPLATES.containsKey(kind)) {
        Path template = newFolder();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(template.toFile())));
        run(template, kind.prepare(template));
        TEMPLATES.put(kind, template);
      }
      return TEMPLATES.get(kind);
    }
  }

  public String url() {
    return url;
  }

  /** Stops the server without waiting for its clients; after a crash it has to recover from its log. */
  public void stop(boolean crash) throws InterruptedException {
    beginStop(crash);
    process.waitFor();
  }

  /** After SIGTERM, PostgreSQL would wait for the connections of pools. */
  private void beginStop(boolean crash) {
    String crashing = kind == Kind.POSTGRESQL ? "-QUIT" : "-KILL";
    String graceful = kind == Kind.POSTGRESQL ? "-INT" : "-TERM";
    run(folder, words("kill", crash ? crashing : graceful, process.pid()));
  }

  /** Returns once the server accepts connections. */
  public void startAgain() {
    process = start(folder, kind.run(folder, port));
    Awaitility.await().atMost(TestTimeouts.START).ignoreExceptions().until(() -> {
      connect().close();
      return true;
    });
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  /** A data source that opens a new connection for each request. */
  public DataSource source() {
    return TestDatabase.sourceOf(this::connect);
  }

  /** A new {@linkplain TestDatabase#poolOf pool}, for tests that leave their sessions unchanged. */
  public DataSource pool() {
    return TestDatabase.poolOf(this::connect);
  }

  /** Suspends the server, as if the network had failed, or resumes it. */
  void hang(boolean hang) {
    run(folder, words("kill", hang ? "-STOP" : "-CONT", process.pid()));
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      beginStop(false);
    }
    try {
      if (!process.waitFor(30, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException stop) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    delete(folder.toFile());
  }

  private static void delete(File file) {
    Stream.ofNullable(file.listFiles()).flatMap(Stream::of).forEach(DatabaseServer::delete);
    file.delete();
  }

  private static List<String> asThisUser(Object... command) {
    List<String> words = words(command);
    if (isRoot()) {
      words.add("--user=root");
    }
    return words;
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private static List<String> words(Object... command) {
    return new ArrayList<>(Stream.of(command).map(String::valueOf).toList());
  }

  /** Debian keeps the programs of servers out of the path of users. */
  private static Path program(String name) {
    Stream<Path> directories = Stream.concat(
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)).map(Path::of),
        Stream.concat(Stream.of(Path.of("/usr/sbin")), postgresqls()));
    List<Path> found = directories
        .map(directory -> directory.resolve(name))
        .filter(Files::isExecutable)
        .toList();
    assumeTrue(!found.isEmpty(), name + " is not installed");
    return found.get(0);
  }

  private static Stream<Path> postgresqls() {
    File[] versions = new File("/usr/lib/postgresql").listFiles();
    return versions == null
        ? Stream.empty()
        : Stream.of(versions).map(version -> version.toPath().resolve("bin"));
  }

  private static Process start(Path folder, List<String> command) {
    try {
      return new ProcessBuilder(command)
          .directory(folder.toFile())
          .redirectErrorStream(true)
          .redirectOutput(folder.resolveSibling(folder.getFileName() + ".log").toFile())
          .start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void run(Path folder, List<String> command) {
    Process process = start(folder, command);
    try {
      if (process.waitFor() != 0) {
        throw new IllegalStateException(
            command + " ended with " + process.exitValue() + ", see " + folder + ".log");
      }
    } catch (InterruptedException stop) {
      process.destroyForcibly();
      throw new IllegalStateException(stop);
    }
  }
}
