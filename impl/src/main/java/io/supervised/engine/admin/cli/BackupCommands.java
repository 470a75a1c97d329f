package io.supervised.engine.admin.cli;

import io.supervised.engine.admin.backup.BackupLog;
import io.supervised.engine.admin.backup.BackupReader;
import io.supervised.engine.admin.backup.BackupSummary;
import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.admin.http.Warning;
import io.supervised.engine.child.ledger.RecordPages.PageGap;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that write or read a backup file. */
final class BackupCommands {

  private BackupCommands() {}

  /** The base of the commands that write or read a backup file. */
  abstract static class BackupFileCommand extends Subcommand {

    @Parameters(index = "0", description = "The backup file, on this machine.")
    Path file = Path.of("");

    private long lastProgress = System.nanoTime();

    /** Also opens a pipe, in which the stream of {@link Files#newInputStream} would try to seek. */
    static InputStream open(Path backup) throws IOException {
      if (Files.isDirectory(backup) || !Files.isReadable(backup)) {
        throw new CommandFailure(ExitCodes.FAILED, "'" + backup + "' is not a readable file");
      }
      return new FileInputStream(backup.toFile());
    }

    /** Reads the whole file, and fails the command unless it is an intact backup. */
    final BackupSummary verify(Path backup) throws IOException {
      AtomicLong children = new AtomicLong();
      try (InputStream in = open(backup)) {
        long begun = System.nanoTime();
        lastProgress = begun;
        BackupSummary summary = BackupReader.read(
            in, child -> progress(children.incrementAndGet(), "children verified"));
        if (lastProgress != begun) { // the last line must not be a partial count
          root().err.println(children + " children verified");
        }
        return summary;
      } catch (IllegalArgumentException invalid) {
        throw new CommandFailure(ExitCodes.FAILED, String.valueOf(invalid.getMessage()));
      }
    }

    final void progress(long count, String unit) {
      if (System.nanoTime() - lastProgress >= Progress.INTERVAL.toNanos()) {
        lastProgress = System.nanoTime();
        root().err.println(count + " " + unit);
      }
    }

    final void printSummary(BackupSummary summary, List<String> warnings) {
      record Summary(
          String cluster,
          Instant taken,
          String consistency,
          int segments,
          long children,
          long bytes,
          List<Warning> warnings) {}
      Summary fields = new Summary(
          summary.header().cluster(),
          summary.header().taken(),
          summary.trailer().cut() ? "cluster" : "per-child",
          summary.header().segments(),
          summary.children(),
          summary.bytes(),
          Warning.of(warnings));
      print(fields);
    }
  }

  @Command(name = "backup", description = "Save all children and their states to a file.")
  static final class Backup extends BackupFileCommand {

    /** The node is silent until it has read all children. */
    private static final Duration PREPARATION = Duration.ofHours(2);

    private static final int BUFFER_BYTES = 64 * 1024;

    private static final DateTimeFormatter SUFFIX =
        DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Option(
        names = "--overwrite",
        description = "Replace the file once the new backup is complete and has no warnings.")
    boolean overwrite;

    private boolean interrupted;

    @Override
    public Integer call() throws IOException {
      Path partial = Files.createTempFile(checkedDirectory(), "supervised-", ".partial");
      partial.toFile().deleteOnExit(); // for Ctrl-C
      try {
        if (Files.exists(file)) {
          refuseIfAwaitingRestore();
        }
        download(partial);
        BackupSummary summary = verify(partial);
        List<String> warnings = summary.warnings(PageGap::impairsBackup);
        boolean flawless = warnings.isEmpty();
        if (overwrite && flawless) {
          Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } else if (overwrite && Files.exists(file)) {
          Path aside = Path.of(file + ".with-warnings-" + SUFFIX.format(Instant.now()));
          Files.move(partial, aside);
          root().err.println(BackupLog.LOG.keptAside(file, aside));
        } else {
          Files.move(partial, file);
        }
        printSummary(summary, warnings);
        printNotes();
        return flawless ? ExitCodes.OK : ExitCodes.FAILED;
      } finally {
        Files.deleteIfExists(partial);
      }
    }

    /** A timer may run between the start of a new cluster and its restore. */
    private void refuseIfAwaitingRestore() throws IOException {
      String answer = client().withJson().get(Target.of("api", "backup", "unused"));
      if (!Boolean.parseBoolean(new JsonAnswer(answer).text("/unused"))) {
        return;
      }
      AtomicLong children = new AtomicLong();
      try (InputStream in = open(file)) {
        BackupReader.read(in, child -> children.addAndGet(ClusterRestore.showsUse(child) ? 1 : 0));
      } catch (IllegalArgumentException damaged) {
        // The children before the damage still count.
      }
      if (children.get() > 0) {
        throw new CommandFailure(
            ExitCodes.FAILED, BackupLog.LOG.awaitsRestore(file, children.get()));
      }
    }

    private void printNotes() {
      try {
        JsonAnswer answer =
            new JsonAnswer(client().withJson().get(Target.of("api", "backup", "notes")));
        IntStream.iterate(0, note -> note + 1)
            .mapToObj(note -> answer.find("/notes/" + note + "/message"))
            .takeWhile(Optional::isPresent)
            .forEach(note -> root().err.println(note.orElseThrow()));
      } catch (CommandFailure | IOException unanswered) {
        // The backup is complete without its notes.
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
        throw new CommandFailure(
            ExitCodes.FAILED, "'" + directory + "' is not a writable directory");
      }
      return directory;
    }

    private void download(Path partial) {
      try (Progress bar = new Progress(
              root(), "saved", () -> client().get(Target.of("api", "backup", "progress")));
          InputStream in =
              client().withExtraTimeout(PREPARATION).download(Target.of("api", "backup"));
          FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
        OutputStream out = Channels.newOutputStream(channel);
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int length = read(in, buffer); length >= 0; length = read(in, buffer)) {
          out.write(buffer, 0, length);
        }
        channel.force(true);
        if (!interrupted) {
          bar.complete();
        }
      } catch (IOException failed) {
        throw new CommandFailure(
            ExitCodes.FAILED,
            "No backup was written: " + failed.getMessage() + ". Check the free disk space");
      }
    }

    /** A node that fails sends the reason before it drops the connection. The verification reports that, or else the truncation. */
    private int read(InputStream response, byte[] buffer) {
      try {
        return response.read(buffer);
      } catch (IOException dropped) {
        interrupted = true;
        root().err.println("The download was interrupted: " + dropped.getMessage());
        return -1;
      }
    }
  }

  @Command(name = "verify", description = "Check a backup file, without a cluster.")
  static final class Verify extends BackupFileCommand {

    @Override
    public Integer call() throws IOException {
      BackupSummary summary = verify(file);
      printSummary(summary, summary.warnings(any -> true));
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "restore",
      description = "Load a backup into an empty cluster, or resume an interrupted restore.")
  static final class Restore extends BackupFileCommand {

    /** The node answers when it has finished. */
    private static final Duration RESTORE_TIMEOUT = Duration.ofDays(1);

    @Option(
        names = "--replace",
        description =
            "Accept a cluster that has children, and overwrite those that the backup contains.")
    boolean replace;

    @Override
    public Integer call() throws IOException {
      if (Files.isRegularFile(file)) {
        return restore(file);
      }
      Path copy = Files.createTempFile("supervised-", ".backup"); // a pipe can be read only once
      copy.toFile().deleteOnExit(); // for Ctrl-C
      try {
        try (InputStream in = open(file);
            OutputStream out = Files.newOutputStream(copy)) {
          in.transferTo(out);
        }
        return restore(copy);
      } finally {
        Files.deleteIfExists(copy);
      }
    }

    private int restore(Path backup) throws IOException {
      List<BackupSummary.Gap> gaps = verify(backup).gaps();
      String answer;
      try (InputStream content = open(backup)) {
        answer = upload(content);
      }

      print(answer);
      return hasField(answer, "skipped", "0")
              && gaps.stream().noneMatch(gap -> gap.kind().isLoss())
          ? ExitCodes.OK
          : ExitCodes.FAILED;
    }

    private String upload(InputStream content) {
      try (Progress bar =
              new Progress(root(), "restored", () -> client().get(Target.of("api", "restore")));
          InputStream answer = client()
              .withExtraTimeout(RESTORE_TIMEOUT)
              .tryUpload(Target.of("api", "restore").with("replace", replace), content)) {
        String result = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        bar.complete();
        return result;
      } catch (IOException lost) {
        throw new CommandFailure(
            ExitCodes.UNREACHABLE, BackupLog.LOG.connectionLost(String.valueOf(lost.getMessage())));
      }
    }
  }
}
