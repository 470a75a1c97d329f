package io.supervised.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Runs a database server that is installed on this machine. Its data is in a temporary folder until it is closed. Not thread-safe. */
public class DatabaseProcess implements AutoCloseable {

  private static final Duration TIME_TO_START = Duration.ofMinutes(5);
  private static final Duration TIME_TO_STOP = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Map<DatabaseKind, Path> TEMPLATES = new ConcurrentHashMap<>();

  private final DatabaseKind kind;
  private final String address;
  private final List<String> prefix;
  private final int port;
  private final Path log;
  private final List<String> options;
  private final List<Path> copies = new ArrayList<>();
  private Path data;
  private LaunchedProcess process;

  /** Starts an empty server on loopback that does not wait for the disk at each commit. */
  protected DatabaseProcess(DatabaseKind kind, int port, Path log) throws IOException {
    this(kind, "127.0.0.1", List.of(), port, log, List.of(kind.withoutSync()));
  }

  private DatabaseProcess(
      DatabaseKind kind,
      String address,
      List<String> prefix,
      int port,
      Path log,
      List<String> options)
      throws IOException {
    this.kind = kind;
    this.address = address;
    this.prefix = prefix;
    this.port = port;
    this.log = log;
    this.options = options;
    synchronized (kind) {
      if (!TEMPLATES.containsKey(kind)) {
        TEMPLATES.put(kind, createTemplate(kind, log));
      }
    }
    data = newFolder(kind);
    Launcher.program("cp", "-Rp", TEMPLATES.get(kind) + "/.", data).runChecked();
    process = serve();
  }

  /** Starts an empty PostgreSQL server with default settings on loopback. */
  public static DatabaseProcess postgresql(int port, Path log) throws IOException {
    return postgresql("127.0.0.1", List.of(), port, log);
  }

  /** Starts an empty PostgreSQL server with default settings behind a command, which can select a network namespace. */
  public static DatabaseProcess postgresql(String address, List<String> prefix, int port, Path log)
      throws IOException {
    return new DatabaseProcess(DatabaseKind.POSTGRESQL, address, prefix, port, log, List.of());
  }

  /** The files of an empty server, which take it seconds to create. */
  private static Path createTemplate(DatabaseKind kind, Path log) throws IOException {
    Path folder = newFolder(kind);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
    Launcher.program(user(kind), kind.create(folder)).in(folder).appendLog(log).runChecked();
    if (kind == DatabaseKind.POSTGRESQL) { // for clients in other network namespaces
      Files.writeString(
          folder.resolve("pg_hba.conf"), "host all all samenet trust\n", StandardOpenOption.APPEND);
    }
    return folder;
  }

  /** PostgreSQL refuses to run as root. */
  private static List<String> user(DatabaseKind kind) {
    return kind == DatabaseKind.POSTGRESQL && DatabaseKind.ROOT
        ? List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups")
        : List.of();
  }

  private static Path newFolder(DatabaseKind kind) throws IOException {
    Path folder = Files.createTempDirectory("supervised-database");
    if (!user(kind).isEmpty()) {
      Launcher.program("chown", "postgres", folder).runChecked();
    }
    return folder;
  }

  private static void delete(Path folder) {
    Launcher.program("rm", "-rf", folder).run();
  }

  private Launcher command(Object... words) {
    return Launcher.program(words).behind(prefix).in(data).appendLog(log);
  }

  private LaunchedProcess serve() {
    LaunchedProcess server =
        command(user(kind), kind.serve(data, address, port), options).start();
    long begun = System.nanoTime();
    while (!isReady(server)) {
      if (server.awaitExit(POLL_INTERVAL) || System.nanoTime() - begun > TIME_TO_START.toNanos()) {
        server.kill();
        throw new IllegalStateException(kind + " does not start; see " + log);
      }
    }
    return server;
  }

  /** PostgreSQL may be in a network that this JVM does not reach, so its status comes from the file that {@code pg_ctl} reads. */
  private boolean isReady(LaunchedProcess server) {
    try {
      if (kind == DatabaseKind.POSTGRESQL) {
        String status = Files.readString(data.resolve("postmaster.pid"));
        return status.startsWith(server.pid() + "\n") && status.contains("\nready");
      }
      DriverManager.getConnection(url()).close();
      return true;
    } catch (IOException | SQLException notYet) {
      return false;
    }
  }

  public final String url() {
    return kind.url(address, port);
  }

  /** Stops the server without waiting for its clients; after a crash it has to recover from its log. */
  public final void stop(boolean crash) {
    kind.stopSignal(crash).send(process.pid());
    process.awaitExit();
  }

  /** Returns once the stopped server accepts connections again. */
  public final void startAgain() {
    process = serve();
  }

  /** Suspends the server, as if the network had failed, or resumes it. */
  public final void hang(boolean hang) {
    (hang ? Signal.STOP : Signal.CONT).send(process.pid());
  }

  /** Takes a base backup of a running PostgreSQL server. */
  public final void copy() throws IOException {
    Path copy = newFolder(kind);
    copies.add(copy);
    List<Object> source = List.of("-h", address, "-p", port, "-U", "test");
    command(user(kind), kind.program("pg_basebackup"), source, "-D", copy, "-cfast", "--no-sync")
        .runChecked();
  }

  /** Runs a client program of PostgreSQL, such as {@code pg_dump}, against this server. */
  public final void runClient(String program, Object... arguments) {
    command(kind.program(program), "-h", address, "-p", port, "-U", "test", List.of(arguments))
        .runChecked();
  }

  /** Crashes the server, and starts its last {@link #copy} at the same address. */
  public final void switchToCopy() {
    stop(true);
    Path replaced = data;
    data = copies.remove(copies.size() - 1);
    try {
      startAgain();
    } finally {
      delete(replaced);
    }
  }

  /** Crashes the server, because a graceful shutdown would only write data that is deleted next. */
  @Override
  public final void close() {
    if (process.isAlive()) {
      kind.stopSignal(true).send(process.pid());
    }
    process.awaitExitOrKill(TIME_TO_STOP);
    delete(data);
    copies.forEach(DatabaseProcess::delete);
  }
}
