package io.supervised.tck.server.kind;

import io.supervised.launcher.Launcher;
import java.util.List;
import java.util.Map;

/** Commands that prepare something and end. */
final class Commands {

  /** GlassFish gives keytool a minute for each key of a domain, and a busy machine needs more for 3,072 bits. */
  private static final String JVM =
      "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=256m -Djdk.security.defaultKeySize=RSA:2048";

  private Commands() {}

  static void run(Map<String, String> environment, List<String> command) {
    Launcher.program(command)
        .environment(Map.of("JAVA_TOOL_OPTIONS", JVM))
        .environment(environment)
        .runChecked();
  }
}
