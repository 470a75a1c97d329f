package io.supervised.launcher;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The supported database servers, and their command lines. */
public enum DatabaseKind {
  POSTGRESQL("jdbc:postgresql://%s:%d/postgres?user=test", "initdb"),
  MARIADB(
      "jdbc:mariadb://%s:%d/test?user=root&createDatabaseIfNotExist=true&sslMode=disable",
      "mariadb-install-db"),
  MYSQL(
      "jdbc:mysql://%s:%d/test?user=root&createDatabaseIfNotExist=true&sslMode=DISABLED", "mysqld");

  static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final String url;
  private final String creator;

  DatabaseKind(String url, String creator) {
    this.url = url;
    this.creator = creator;
  }

  /** The command that fills an empty folder. */
  List<Object> create(Path data) {
    return switch (this) {
      case POSTGRESQL ->
        List.of(program(creator), "-D", data, "-U", "test", "-A", "trust", "--no-sync");
      case MARIADB ->
        mysqlCommand(creator, data, "--auth-root-authentication-method=normal", "--skip-test-db");
      case MYSQL -> mysqlCommand(creator, data, "--initialize-insecure");
    };
  }

  List<Object> serve(Path data, String address, int port) {
    String bind = "--bind-address=" + address;
    return switch (this) {
      case POSTGRESQL ->
        List.of(program("postgres"), "-D", data, "-h", address, "-p", port, "-k", "");
      case MARIADB -> mysqlCommand("mariadbd", data, bind, "--port=" + port, "--socket=s");
      case MYSQL ->
        mysqlCommand("mysqld", data, bind, "--port=" + port, "--socket=s", "--mysqlx=OFF");
    };
  }

  public boolean isInstalled() {
    return find(creator).isPresent();
  }

  public String url(String address, int port) {
    return String.format(url, address, port);
  }

  /** Neither signal waits for clients. After SIGTERM, PostgreSQL would wait for the connections of pools. */
  Signal stopSignal(boolean crashing) {
    if (this == POSTGRESQL) {
      return crashing ? Signal.QUIT : Signal.INT;
    }
    return crashing ? Signal.KILL : Signal.TERM;
  }

  /** The option with which commits survive a crash of the server, but not one of the machine. */
  String withoutSync() {
    return this == POSTGRESQL ? "-F" : "--innodb-flush-log-at-trx-commit=2";
  }

  /** Debian keeps the programs of servers out of the path of users, and a {@code mysqld} in the path may be MariaDB. */
  private Optional<Path> find(String name) {
    if (this == MYSQL) {
      return Launcher.find(name, System.getenv().getOrDefault("MYSQL_BIN", "/opt/mysql/bin"));
    }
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

  /** MariaDB has its own temporary folder, since a starting server deletes the temporary tables that it finds there. */
  private List<Object> mysqlCommand(String name, Path data, String... options) {
    List<Object> words =
        new ArrayList<>(List.of(program(name), "--no-defaults", "--datadir=" + data));
    words.addAll(
        this == MARIADB
            ? List.of("--tmpdir=" + data)
            : List.of("--innodb-redo-log-capacity=32M", "--skip-log-bin"));
    words.addAll(List.of(options));
    words.addAll(ROOT ? List.of("--user=root") : List.of());
    return words;
  }
}
