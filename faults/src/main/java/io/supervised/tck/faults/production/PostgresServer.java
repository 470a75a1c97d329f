package io.supervised.tck.faults.production;

import io.supervised.tck.faults.Folders;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A PostgreSQL server with default settings, which can be replaced by an earlier copy. Not thread-safe. */
public final class PostgresServer implements AutoCloseable {

  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final Path programs = programs();
  private final Path folder;
  private final Path log;
  private final int port;
  private final String address;
  private final List<String> prefix;
  private int generation;

  /** Creates and starts a server on loopback. */
  public PostgresServer(int port, Path log) throws IOException, InterruptedException {
    this("127.0.0.1", List.of(), port, log);
  }

  /**
   * Creates and starts the server. Its data is in a temporary folder, which the server's system user can reach.
   *
   * @param prefix of all commands, which can select a network namespace
   */
  public PostgresServer(String address, List<String> prefix, int port, Path log)
      throws IOException, InterruptedException {
    this.address = address;
    this.prefix = prefix;
    this.port = port;
    this.log = log;
    this.folder = Files.createTempDirectory("supervised-postgresql");
    if (ROOT) {
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
    }
    run("initdb", "-D", data(0), "-U", "shop", "-A", "trust", "--no-sync");
    Files.writeString(
        data(0).resolve("pg_hba.conf"), "host all all samenet trust\n", StandardOpenOption.APPEND);
    start();
  }

  /** Debian keeps the programs out of the path. */
  private static Path programs() {
    File[] versions =
        Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
    return Stream.concat(
            Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)).map(Path::of),
            Stream.of(versions).map(version -> version.toPath().resolve("bin")))
        .filter(place ->
            Stream.of("initdb", "pg_basebackup").map(place::resolve).allMatch(Files::isExecutable))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(
            "initdb and pg_basebackup were not found. Install the PostgreSQL server"));
  }

  public String url() {
    return "jdbc:postgresql://" + address + ":" + port + "/postgres?user=shop";
  }

  void start() throws IOException, InterruptedException {
    run(
        "pg_ctl",
        "-D",
        data(generation),
        "-w",
        "-t",
        300,
        "-o",
        "-h " + address + " -k '' -p " + port,
        "start");
  }

  /** After a crash, the server recovers from its write-ahead log. */
  void stop(boolean crash) throws IOException, InterruptedException {
    run("pg_ctl", "-D", data(generation), "-w", "-m", crash ? "immediate" : "fast", "stop");
  }

  /** Copies the running server. */
  void copy() throws IOException, InterruptedException {
    run(
        "pg_basebackup",
        "-D",
        data(generation + 1),
        "-h",
        address,
        "-p",
        port,
        "-U",
        "shop",
        "-c",
        "fast",
        "--no-sync");
  }

  /** Crashes the server, and starts its {@link #copy} at the same address. */
  void switchToCopy() throws IOException, InterruptedException {
    stop(true);
    generation++;
    start();
    Folders.remove(data(generation - 1));
  }

  private Path data(int number) {
    return folder.resolve("data-" + number);
  }

  private void run(String program, Object... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(prefix);
    if (ROOT) { // the server refuses to run as root
      command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
    }
    command.add(programs.resolve(program).toString());
    Stream.of(arguments).map(String::valueOf).forEach(command::add);
    Process process = new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
    if (process.waitFor() != 0) {
      throw new IOException(command + " failed; see " + log);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      if (Files.exists(data(generation).resolve("postmaster.pid"))) {
        stop(true);
      }
      Folders.remove(folder);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }
}
