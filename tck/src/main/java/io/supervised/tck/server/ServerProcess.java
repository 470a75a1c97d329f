package io.supervised.tck.server;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The process of a node: a script, and the JVM that it started. */
final class ServerProcess {

  private static final Duration LIMIT = TimeFactor.minutes(3);

  /** For short runs, of two servers at once: compiling well takes longer than it saves. */
  private static final String JVM =
      "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=256m";

  /** A second node and a restart load the classes that the first start of the first node verifies. */
  private static final String UNVERIFIED =
      " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  private final LaunchedProcess script;

  private ServerProcess(LaunchedProcess script) {
    this.script = script;
  }

  static ServerProcess start(Launch launch, Path folder, Path log) throws IOException {
    return start(launch, folder, log, JVM);
  }

  static ServerProcess startUnverified(Launch launch, Path folder, Path log) throws IOException {
    return start(launch, folder, log, JVM + UNVERIFIED);
  }

  private static ServerProcess start(Launch launch, Path folder, Path log, String options)
      throws IOException {
    LaunchedProcess script = Launcher.program(launch.command())
        .environment(Map.of("JAVA_TOOL_OPTIONS", options))
        .environment(launch.environment())
        .in(folder)
        .appendLog(log)
        .start();
    script.closeInput();
    return new ServerProcess(script);
  }

  boolean isAlive() {
    return script.isAlive();
  }

  long pid() {
    return jvm().pid();
  }

  /** The deepest JVM: a script may be one too, as GlassFish's is. */
  private ProcessHandle jvm() {
    List<ProcessHandle> all =
        script.handle().descendants().filter(ServerProcess::isJava).toList();
    return all.stream()
        .filter(java -> java.descendants().noneMatch(ServerProcess::isJava))
        .findFirst()
        .orElse(script.handle());
  }

  private static boolean isJava(ProcessHandle process) {
    return process.info().command().filter(command -> command.endsWith("java")).isPresent();
  }

  /** kill -9 of the JVM, and waits for its end. */
  void kill() {
    jvm().destroyForcibly();
    awaitEnd();
  }

  /** SIGTERM to the JVM, and waits for its end. */
  void terminate() {
    jvm().destroy();
    awaitEnd();
  }

  /** Leaves nothing behind. */
  void end() {
    script.killWithDescendants();
  }

  /** The script ends by itself after its JVM, and {@link #isAlive} holds until then. */
  private void awaitEnd() {
    if (!script.awaitExit(LIMIT)) {
      throw new IllegalStateException("process " + pid() + " does not end within " + LIMIT);
    }
  }
}
