package io.supervised.engine.admin.cli;

import io.supervised.engine.admin.backup.BackupReader;
import io.supervised.engine.admin.backup.BackupSummary;
import io.supervised.engine.admin.http.Json;
import io.supervised.engine.admin.http.TextTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Parameters;

/** The base of the commands that write or read a backup file. */
abstract class BackupFileCommand extends Subcommand {

  static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

  @Parameters(index = "0", description = "The backup file, on this machine.")
  Path file = Path.of("");

  private long lastProgress = System.nanoTime();

  /** Reads the whole file, and fails the command unless it is an intact backup. */
  final BackupSummary verify(Path backup) throws IOException {
    if (Files.isDirectory(backup) || !Files.isReadable(backup)) {
      throw new CommandFailure(ExitCodes.FAILED, "'" + backup + "' is not a readable file");
    }
    AtomicLong children = new AtomicLong();
    try (InputStream in = Files.newInputStream(backup)) {
      return BackupReader.read(
          in, child -> progress(children.incrementAndGet(), "children verified"));
    } catch (IllegalArgumentException invalid) {
      throw new CommandFailure(ExitCodes.FAILED, String.valueOf(invalid.getMessage()));
    }
  }

  final void progress(long count, String unit) {
    if (System.nanoTime() - lastProgress >= PROGRESS_INTERVAL.toNanos()) {
      lastProgress = System.nanoTime();
      root().err.println(count + " " + unit);
    }
  }

  final void printSummary(BackupSummary summary) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("cluster", summary.header().cluster());
    fields.put("taken", summary.header().taken().toString());
    fields.put("segments", summary.header().segments());
    fields.put("children", summary.children());
    fields.put("bytes", summary.bytes());
    fields.put(
        "warnings",
        summary.trailer().warnings().stream()
            .map(text -> Map.of("message", text))
            .toList());
    print(root().json ? Json.of(fields) : TextTable.of(fields));
  }
}
