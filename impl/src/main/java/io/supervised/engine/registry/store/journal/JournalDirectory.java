package io.supervised.engine.registry.store.journal;

import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.function.BiConsumer;

/**
 * A store in a directory. Each node writes its own journal, and reads all others when it starts. The newer of two entries wins, so it does
 * not matter in which order, how often or by which node they were written.
 *
 * @param origin the cluster whose journals are read
 * @param force whether to sync each write to disk
 */
public record JournalDirectory(
    Path directory, Origin origin, boolean force, Clock clock, FileOperations disk)
    implements StoreLocation {

  @Override
  public Opened open(String node, FailurePolicy policy, SpillFile spill) {
    JournalNames names = new JournalNames(directory, node, origin.cluster(), clock);
    PreviousJournals previousJournals = new PreviousJournals(this, names);
    try {
      create(directory.toAbsolutePath());
      if (!Files.isWritable(directory)) {
        throw new IOException("it is not writable");
      }
    } catch (IOException unusable) {
      throw StoreLog.LOG.unusable(directory, FailureText.of(unusable), unusable);
    }
    return new Opened(
        (segmentOfKey, observer) ->
            read(previousJournals, new LoadedEntries(spill, segmentOfKey), observer),
        new JournalBackend(this, names, previousJournals, spill));
  }

  private LoadedEntries read(
      PreviousJournals journals, LoadedEntries entries, BiConsumer<String, byte[]> observer) {
    try {
      journals.read(observer.andThen(entries::add), entries::snapshot);
    } catch (IOException unusable) {
      throw StoreLog.LOG.unusable(directory, FailureText.of(unusable), unusable);
    }
    return entries;
  }

  /** The directory without symbolic links, once it is open. */
  public Path realPath() {
    try {
      return directory.toRealPath();
    } catch (IOException unusable) {
      throw StoreLog.LOG.unusable(directory, FailureText.of(unusable), unusable);
    }
  }

  /** Passes the entries that this cluster has in another directory, if that exists, and changes nothing there. */
  public void readOther(Path other, BiConsumer<String, byte[]> action) {
    if (Files.notExists(other)) {
      return;
    }
    try {
      new PreviousJournals(
              new JournalDirectory(other, origin, force, clock, disk),
              new JournalNames(other, "", origin.cluster(), clock))
          .readRemaining(new HashSet<>(), action);
    } catch (IOException unusable) {
      throw StoreLog.LOG.unusable(other, FailureText.of(unusable), unusable);
    }
  }

  @Override
  public Path scratchDirectory() {
    return directory;
  }

  /** A new directory is durable only once its parent is synced. */
  private void create(Path path) throws IOException {
    Path parent = path.getParent();
    if (parent != null && !Files.isDirectory(path)) {
      create(parent);
      Files.createDirectories(path);
      disk.syncDirectory(parent);
    }
  }

  @Override
  public boolean isShared() {
    return false;
  }
}
