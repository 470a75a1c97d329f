package io.supervised.tck.server.kind;

import io.supervised.launcher.Launcher;
import java.util.List;
import java.util.Map;

/** Commands that prepare something and end. */
final class Commands {

  private Commands() {}

  static void run(Map<String, String> environment, List<String> command) {
    Launcher.program(command)
        .environment(Map.of(
            "JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=256m"))
        .environment(environment)
        .runChecked();
  }
}
