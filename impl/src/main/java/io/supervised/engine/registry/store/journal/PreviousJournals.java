package io.supervised.engine.registry.store.journal;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.OtherClusters;
import io.supervised.engine.registry.store.journal.JournalFormat.Header;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the journals that a starting node finds, including those of running nodes, and removes obsolete files. Only {@link #problems} and {@link #keptEntries} are thread-safe. */
final class PreviousJournals {

  private final JournalDirectory directory;
  private final JournalNames names;
  private final List<Path> read = new ArrayList<>();
  private final Set<String> otherClusters = new HashSet<>();
  private final Map<Path, Problem> damaged = new ConcurrentHashMap<>();
  private final Map<Path, Long> kept = new HashMap<>();
  private volatile @Nullable LoadedEntries keptEntries;

  PreviousJournals(JournalDirectory directory, JournalNames names) {
    this.directory = directory;
    this.names = names;
  }

  /**
   * Reads all journals, including the intact records of damaged ones.
   *
   * @param snapshot copies the entries that have been read so far
   * @throws io.supervised.StartupException if one was written by a newer version, or for another number of segments
   */
  void read(BiConsumer<String, byte[]> action, Supplier<LoadedEntries> snapshot)
      throws IOException {
    Set<Path> seen = new HashSet<>();
    Map<Path, Long> own = new HashMap<>();
    boolean complete = readAll(list(file -> isWorthKeeping(file) && seen.add(file)), action, own);
    if (complete && !own.isEmpty() && damaged.isEmpty()) {
      kept.putAll(own);
      keptEntries = snapshot.get();
    }
    readRemaining(seen, action);
    if (read.isEmpty()) {
      OtherClusters.warn(
          "directory '" + directory.directory() + "'", directory.origin(), otherClusters);
    }
  }

  /** Reads the journals that are not among the given ones, and adds them to those. */
  void readRemaining(Set<Path> seen, BiConsumer<String, byte[]> action) throws IOException {
    boolean complete;
    do { // the successor of a compacted journal has its entries
      complete = readAll(
          list(file -> JournalNames.isJournal(file) && seen.add(file)), action, new HashMap<>());
    } while (!complete);
  }

  private boolean isWorthKeeping(Path file) {
    return JournalNames.isJournal(file)
        && names.isOwn(file)
        && Files.isWritable(file) // or it could not be synced
        && file.toFile().length() >= KeptJournals.MIN_BYTES;
  }

  /** Collects the sizes of this cluster's journals. Returns false if a running node has compacted one of them meanwhile. */
  private boolean readAll(
      List<Path> journals, BiConsumer<String, byte[]> action, Map<Path, Long> sizes)
      throws IOException {
    boolean complete = true;
    for (Path journal : journals) {
      try (JournalReader reader = JournalReader.open(journal)) {
        readOne(journal, reader, action);
        if (read.contains(journal)) {
          sizes.put(journal, reader.size());
        }
      } catch (NoSuchFileException compacted) {
        complete = false;
      }
    }
    return complete;
  }

  /** The journals that this node can keep instead of rewriting their entries. */
  KeptJournals keepable() {
    return new KeptJournals(directory, Map.copyOf(kept));
  }

  /** The entries of the {@link #keepable} journals; empty if there are none, and after {@link #drop}. */
  Optional<LoadedEntries> keptEntries() {
    return Optional.ofNullable(keptEntries);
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
    } else {
      otherClusters.add(found.cluster());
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

  /** Removes the journals of stopped nodes, whose entries are in a new snapshot or in the given journals now, and renames damaged ones. Never fails. */
  void drop(KeptJournals except) {
    keptEntries = null;
    read.stream()
        .filter(file -> !except.sizes().containsKey(file) && names.isAbandoned(file))
        .forEach(this::remove);
    read.retainAll(except.sizes().keySet());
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
