package io.supervised.engine.registry.store;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.store.JournalFormat.Header;
import io.supervised.engine.registry.store.JournalFormat.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the journals that a starting node finds, including those of running nodes, and removes obsolete files. Only {@link #problems} is thread-safe. */
final class PreviousJournals {

  private final JournalDirectory directory;
  private final JournalNames names;
  private final List<Path> read = new ArrayList<>();
  private final Map<Path, Problem> damaged = new ConcurrentHashMap<>();

  PreviousJournals(JournalDirectory directory, JournalNames names) {
    this.directory = directory;
    this.names = names;
  }

  /**
   * Reads all journals, including the intact records of damaged ones.
   *
   * @throws io.supervised.StartupException if one was written by a newer version, or for another number of segments
   */
  void read(BiConsumer<String, byte[]> action) throws IOException {
    Set<Path> seen = new HashSet<>();
    boolean replaced;
    do {
      replaced = false;
      for (Path journal : list(file -> JournalNames.isJournal(file) && seen.add(file))) {
        try (JournalReader reader = JournalReader.open(journal)) {
          readOne(journal, reader, action);
        } catch (
            NoSuchFileException compacted) { // by a running node: its next journal has the entries
          replaced = true;
        }
      }
    } while (replaced);
  }

  private List<Path> list(Predicate<Path> filter) throws IOException {
    try (Stream<Path> files = Files.list(directory.directory())) {
      return files.filter(filter).sorted().toList();
    }
  }

  private void readOne(Path journal, JournalReader reader, BiConsumer<String, byte[]> action)
      throws IOException {
    Origin ours = directory.origin();
    reader.laterFormat().ifPresent(format -> {
      throw StoreLog.LOG.laterFormat(journal, format, JournalFormat.NUMBER);
    });
    Origin found = reader.header().map(Header::origin).orElse(reader.hasOrigin(ours) ? ours : null);
    if (found == null) {
      found(journal, reader.forEach((key, entry) -> {
        throw StoreLog.LOG.unknownOrigin(journal);
      }));
    } else if (found.cluster().equals(ours.cluster())) {
      if (found.segments() != ours.segments()) {
        throw StoreLog.LOG.otherSegments(journal, found.segments(), ours.segments());
      }
      found(journal, reader.forEach(action));
    }
  }

  private void found(Path journal, long damagedBytes) {
    read.add(journal);
    if (damagedBytes > 0) {
      String message = StoreLog.LOG.damaged(journal, damagedBytes);
      StoreLog.LOG.warn(message);
      damaged.put(
          journal, new Problem("store-damaged", message, 1, directory.clock().instant()));
    }
  }

  /** Removes the journals of stopped nodes, whose entries are in a new snapshot now, and renames damaged ones. Never fails. */
  void drop() {
    read.stream().filter(names::isAbandoned).forEach(this::remove);
    read.clear();
  }

  /** Removes the snapshots that a crash or a failure has left incomplete. */
  void removeTemporaryFiles() throws IOException {
    list(file -> names.isTemporary(file) && names.isAbandoned(file)).forEach(this::remove);
  }

  /** Logs a failure instead of throwing it, since an obsolete file only takes space. */
  void remove(Path file) {
    Problem damage = damaged.get(file);
    try {
      if (damage == null) {
        directory.disk().delete(file);
      } else {
        Path kept = JournalNames.damaged(file);
        directory.disk().rename(file, kept);
        damaged.put(kept, damage);
        damaged.remove(file);
      }
    } catch (NoSuchFileException gone) {
      StoreLog.LOG.debugf("another node has removed '%s'", file);
    } catch (IOException failed) {
      StoreLog.LOG.notRemoved(file, FailureText.of(failed));
    }
  }

  /** An operator dismisses the problem of a damaged file by deleting the file. */
  void forgetDeleted() {
    damaged.keySet().removeIf(Files::notExists);
  }

  List<Problem> problems() {
    return List.copyOf(damaged.values());
  }
}
