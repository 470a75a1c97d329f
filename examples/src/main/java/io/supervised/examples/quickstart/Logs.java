package io.supervised.examples.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folder for the logs; a new temporary one unless the user specified one. */
record Logs(Path folder) {

  static Logs in(String folder) throws Failure, IOException {
    if (folder.isEmpty()) {
      return new Logs(Files.createTempDirectory("quick-start-"));
    }
    Path named = Path.of(folder).toAbsolutePath();
    if (Files.isDirectory(named) ? !Files.isWritable(named) : Files.exists(named)) {
      throw Failure.logsNotWritable(named);
    }
    return new Logs(Files.createDirectories(named));
  }

  /** The launcher's log, which lies beside the logs of the nodes. */
  Path details() {
    return folder.resolve("quick-start.log");
  }
}
