package io.supervised.engine.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts short-lived JVMs for tests. */
public final class TestJvm {

  /** Such a JVM spends most of its time starting. The JVM of the tests verifies the same classes. */
  public static final List<String> QUICK_START = List.of(
      "-XX:+UseSerialGC",
      "-XX:TieredStopAtLevel=1",
      "-XX:MetaspaceSize=128m",
      "-XX:+UnlockDiagnosticVMOptions",
      "-XX:-BytecodeVerificationRemote");

  private TestJvm() {}

  /**
   * A JVM with the class path of this one.
   *
   * @param arguments further options, the main class, and its arguments
   */
  public static ProcessBuilder with(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(QUICK_START);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }
}
