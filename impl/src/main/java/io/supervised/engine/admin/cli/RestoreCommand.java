package io.supervised.engine.admin.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "restore",
    description = "Load a backup into an empty cluster, or resume an interrupted restore.")
final class RestoreCommand extends BackupFileCommand {

  /** The node answers when it has finished. */
  private static final Duration RESTORE_TIMEOUT = Duration.ofDays(1);

  @Option(
      names = "--replace",
      description =
          "Accept a cluster that has children, and overwrite those that the backup contains.")
  boolean replace;

  private volatile boolean showedProgress;

  @Override
  public Integer call() throws IOException {
    verify(file);
    String answer = upload();
    if (showedProgress) {
      root().err.println("100% restored");
    }
    print(answer);
    return hasField(answer, "skipped", "0") ? ExitCodes.OK : ExitCodes.FAILED;
  }

  private String upload() throws IOException {
    ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    long millis = PROGRESS_INTERVAL.toMillis();
    // a failed poll only ends the progress lines
    var unused =
        poller.scheduleWithFixedDelay(this::printProgress, millis, millis, TimeUnit.MILLISECONDS);
    try (InputStream content = Files.newInputStream(file);
        InputStream answer = client()
            .withExtraTimeout(RESTORE_TIMEOUT)
            .upload(Target.of("api", "restore").with("replace", replace), content)) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      poller.shutdownNow();
    }
  }

  private void printProgress() {
    String percent = client().get(Target.of("api", "restore")).replaceAll("\\D", "");
    if (!percent.isEmpty()) {
      showedProgress = true;
      root().err.println(percent + "% restored");
    }
  }
}
