package io.supervised.engine.admin.cli;

import io.supervised.engine.admin.backup.BackupSummary;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "backup", description = "Save all children and their states to a file.")
final class BackupCommand extends BackupFileCommand {

  /** The node is silent while running children save their states. */
  private static final Duration PREPARATION = Duration.ofMinutes(5);

  private static final int BUFFER_BYTES = 64 * 1024;

  @Option(names = "--overwrite", description = "Replace the file once the new backup is complete.")
  boolean overwrite;

  @Override
  public Integer call() throws IOException {
    Path partial = Files.createTempFile(checkedDirectory(), "supervised-", ".partial");
    partial.toFile().deleteOnExit(); // for Ctrl-C
    try {
      download(partial);
      BackupSummary summary = verify(partial);
      if (overwrite) {
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
      } else {
        Files.move(partial, file);
      }
      printSummary(summary);
      return summary.trailer().warnings().isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private Path checkedDirectory() {
    if (Files.exists(file) && !(overwrite && Files.isRegularFile(file))) {
      throw new CommandFailure(
          ExitCodes.FAILED,
          "'" + file + "' exists. Give another name, or --overwrite for a regular file");
    }
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
      throw new CommandFailure(ExitCodes.FAILED, "'" + directory + "' is not a writable directory");
    }
    return directory;
  }

  private void download(Path partial) {
    try (InputStream in =
            client().withExtraTimeout(PREPARATION).download(Target.of("api", "backup"));
        FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
      OutputStream out = Channels.newOutputStream(channel);
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        out.write(buffer, 0, length);
        progress(channel.position(), "bytes received");
      }
      channel.force(true);
    } catch (IOException failed) {
      throw new CommandFailure(
          ExitCodes.FAILED,
          "No backup was written: " + failed.getMessage()
              + ". Check the free disk space and the node's log");
    }
  }
}
