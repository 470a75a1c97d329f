package io.supervised.archetype;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs Maven as if this build had been installed. Its local repository has the artifacts of this build, and links to all other groups of
 * the user's repository, so the test neither installs anything there nor downloads everything again.
 */
final class IsolatedMaven implements AutoCloseable {

  static final String VERSION = System.getProperty("supervised.version");

  private static final Path ROOT = Path.of("../..");

  private final Path repository;
  private final List<LaunchedProcess> started = new ArrayList<>();

  IsolatedMaven(Path repository) throws IOException {
    this.repository = repository;
    Path shared = Path.of(System.getProperty("supervised.tck.repository"));
    linkAllBut("io", shared, repository);
    linkAllBut("supervised", shared.resolve("io"), repository.resolve("io"));

    install("supervised-bom", "pom", ROOT.resolve("bom/pom.xml"));
    install("supervised-parent", "pom", ROOT.resolve("pom.xml"));
    installModule("api", "pom.xml");
    installModule("impl", "dependency-reduced-pom.xml");
    installModule("cdi-extension", "pom.xml");
    installModule("junit", "pom.xml");
    installModule("examples/archetype", "pom.xml");
  }

  private static void linkAllBut(String omitted, Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> groups = Files.list(from)) {
      for (Path group : groups.filter(path -> !path.endsWith(omitted)).toList()) {
        Files.createSymbolicLink(to.resolve(group.getFileName()), group);
      }
    }
  }

  private void installModule(String directory, String pom) throws IOException {
    Path module = ROOT.resolve(directory);
    String artifact = "supervised-" + module.getFileName();
    install(artifact, "pom", module.resolve(pom));
    install(artifact, "jar", module.resolve("target/" + artifact + "-" + VERSION + ".jar"));
  }

  private void install(String artifact, String type, Path file) throws IOException {
    Path directory = repository.resolve("io/supervised").resolve(artifact).resolve(VERSION);
    Files.copy(
        file, Files.createDirectories(directory).resolve(artifact + "-" + VERSION + "." + type));
  }

  /** Runs Maven to its end, and fails with the log unless it succeeds. */
  void run(Path directory, Path log, String... arguments) throws IOException {
    LaunchedProcess maven = start(directory, log, arguments);
    boolean succeeded = maven.awaitExit(Duration.ofMinutes(10)) && maven.awaitExit() == 0;
    assertThat(succeeded).withFailMessage("%s", Files.readString(log)).isTrue();
  }

  LaunchedProcess start(Path directory, Path log, String... arguments) {
    List<String> command = new ArrayList<>(List.of(
        System.getProperty("supervised.tck.maven"), "-B", "-Dmaven.repo.local=" + repository));
    if (System.getProperty("supervised.tck.maven-mode").equals("offline=true")) {
      command.add("-o");
    }
    command.addAll(List.of(arguments));
    LaunchedProcess maven = Launcher.program(command)
        .in(directory)
        .log(log)
        // For short runs, compiling well takes longer than it saves.
        .environment(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"))
        // If the user exports MAVEN_OPTS, it also holds the collector of .mvn/jvm.config.
        .editEnvironment(all -> all.computeIfPresent(
            "MAVEN_OPTS", (name, set) -> set.replaceAll("-XX:\\+Use\\w+GC", "")))
        .start();
    started.add(maven);
    return maven;
  }

  /** Sends {@code kill -9} to a run of Maven and the server that it has started. */
  static void kill(LaunchedProcess maven) {
    List<ProcessHandle> servers = maven.handle().descendants().toList();
    servers.forEach(ProcessHandle::destroyForcibly);
    servers.forEach(server -> server.onExit().join());
    maven.kill();
  }

  @Override
  public void close() {
    started.forEach(IsolatedMaven::kill);
  }
}
