package io.supervised.launcher;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The supported database servers, and their command lines. */
public enum DatabaseKind {
  POSTGRESQL("jdbc:postgresql://%s:%d/postgres?user=test", "initdb", Signal.INT, Signal.QUIT) {
    @Override
    List<Object> create(Path data) {
      return List.of(program("initdb"), "-D", data, "-U", "test", "-A", "trust", "--no-sync");
    }

    @Override
    List<Object> serve(Path data, String address, int port) {
      return List.of(program("postgres"), "-D", data, "-h", address, "-p", port, "-k", "");
    }
  },

  /** Has its own temporary folder, since a starting server deletes the temporary tables that it finds there. */
  MARIADB(
      "jdbc:mariadb://%s:%d/test?user=root&createDatabaseIfNotExist=true",
      "mariadb-install-db", Signal.TERM, Signal.KILL) {
    @Override
    List<Object> create(Path data) {
      return asThisUser(
          "mariadb-install-db",
          data,
          "--tmpdir=" + data,
          "--auth-root-authentication-method=normal",
          "--skip-test-db");
    }

    @Override
    List<Object> serve(Path data, String address, int port) {
      return asThisUser(
          "mariadbd",
          data,
          "--tmpdir=" + data,
          "--bind-address=" + address,
          "--port=" + port,
          "--socket=s");
    }
  },

  /** Found in {@code $MYSQL_BIN} or {@code /opt/mysql/bin}, since a {@code mysqld} in the path may be MariaDB. */
  MYSQL(
      "jdbc:mysql://%s:%d/test?user=root&createDatabaseIfNotExist=true&sslMode=DISABLED",
      "mysqld", Signal.TERM, Signal.KILL) {
    @Override
    List<Object> create(Path data) {
      return asThisUser(
          "mysqld", data, REDO_LOG_CAPACITY, "--skip-log-bin", "--initialize-insecure");
    }

    @Override
    List<Object> serve(Path data, String address, int port) {
      return asThisUser(
          "mysqld",
          data,
          REDO_LOG_CAPACITY,
          "--skip-log-bin",
          "--bind-address=" + address,
          "--port=" + port,
          "--socket=s",
          "--mysqlx=OFF");
    }

    @Override
    Optional<Path> find(String name) {
      return Launcher.find(name, System.getenv().getOrDefault("MYSQL_BIN", "/opt/mysql/bin"));
    }
  };

  static final boolean ROOT = System.getProperty("user.name").equals("root");

  private static final String REDO_LOG_CAPACITY = "--innodb-redo-log-capacity=32M";

  private final String url;
  private final String creator;
  private final Signal graceful;
  private final Signal crash;

  DatabaseKind(String url, String creator, Signal graceful, Signal crash) {
    this.url = url;
    this.creator = creator;
    this.graceful = graceful;
    this.crash = crash;
  }

  /** The command that fills an empty folder. */
  abstract List<Object> create(Path data);

  abstract List<Object> serve(Path data, String address, int port);

  public boolean isInstalled() {
    return find(creator).isPresent();
  }

  public String url(String address, int port) {
    return String.format(url, address, port);
  }

  /** Neither signal waits for clients. After SIGTERM, PostgreSQL would wait for the connections of pools. */
  Signal stopSignal(boolean crashing) {
    return crashing ? crash : graceful;
  }

  /** The option with which commits survive a crash of the server, but not one of the machine. */
  String withoutSync() {
    return this == POSTGRESQL ? "-F" : "--innodb-flush-log-at-trx-commit=2";
  }

  /** Debian keeps the programs of servers out of the path of users. */
  Optional<Path> find(String name) {
    Stream<String> postgresql = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
        .flatMap(Stream::of)
        .map(version -> version + "/bin");
    return Launcher.find(
        name,
        Stream.concat(Stream.of(System.getenv("PATH"), "/usr/sbin"), postgresql)
            .collect(Collectors.joining(File.pathSeparator)));
  }

  Path program(String name) {
    return find(name)
        .orElseThrow(() ->
            new IllegalArgumentException(name + " was not found. Install the server of " + this));
  }

  List<Object> asThisUser(String name, Path data, String... options) {
    return Stream.<Object>concat(
            Stream.of(program(name), "--no-defaults", "--datadir=" + data),
            Stream.concat(Stream.of(options), ROOT ? Stream.of("--user=root") : Stream.empty()))
        .toList();
  }
}
