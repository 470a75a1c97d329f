package io.supervised.tck.work;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.supervised.ChildContext;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Records the runs of all nodes of one machine. A run holds a file lock of its child, so the operating system decides
 * whether two runs overlap, and ends the run of a killed process.
 */
public record RunLog(Path folder) {

  /** The system property that names the folder. */
  public static final String FOLDER = "tck.runs";

  private static final long POLL_MILLIS = 100;

  /** What has happened to the work of a child. */
  public enum Event {
    BEGAN,
    BEGAN_BESIDE_ANOTHER,
    INTERRUPTED,
    COMPLETED,
    UNDELIVERABLE
  }

  /** One line. The time only relates it to the logs of the nodes. */
  public record Entry(Instant time, String node, String child, Event event) {

    private static Entry parse(String line) {
      String[] words = line.split(" ", -1);
      return new Entry(Instant.parse(words[0]), words[1], words[2], Event.valueOf(words[3]));
    }

    @Override
    public String toString() {
      return time + " " + node + " " + child + " " + event;
    }
  }

  static RunLog ofThisNode() {
    return new RunLog(Path.of(System.getProperty(FOLDER)));
  }

  /** Is one run of the child, which lasts until the condition holds or the thread is interrupted. */
  void runUntil(ChildContext child, BooleanSupplier done) throws InterruptedException {
    try (FileChannel lock =
        FileChannel.open(folder.resolve(child.name() + ".lock"), CREATE, WRITE)) {
      add(child, acquire(lock) ? Event.BEGAN : Event.BEGAN_BESIDE_ANOTHER);
      try {
        while (!done.getAsBoolean()) {
          Thread.sleep(POLL_MILLIS);
        }
      } catch (InterruptedException stopped) {
        add(child, Event.INTERRUPTED);
        throw stopped;
      }
      add(child, Event.COMPLETED);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static boolean acquire(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException heldInThisProcess) {
      return false;
    }
  }

  /** Unlike a channel, a stream also writes for an interrupted thread. */
  void add(ChildContext child, Event event) {
    Entry entry = new Entry(Instant.now(), child.node().name(), child.name(), event);
    try (OutputStream out = new FileOutputStream(file().toFile(), true)) {
      out.write((entry + "\n").getBytes(UTF_8));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The entries in the order in which they were appended. */
  public List<Entry> entries() throws IOException {
    String text = Files.exists(file()) ? Files.readString(file()) : "";
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .map(Entry::parse)
        .toList();
  }

  private Path file() {
    return folder.resolve("runs.log");
  }

  /** Lets the runs of the timers and reminders complete. Until then, they outlast every timeout. */
  public void allowCompletion() throws IOException {
    Files.createFile(completionMark());
  }

  boolean isCompletionAllowed() {
    return Files.exists(completionMark());
  }

  private Path completionMark() {
    return folder.resolve("may-complete");
  }
}
