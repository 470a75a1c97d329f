package io.supervised.engine.node.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.store.journal.JournalDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the default directories of the nodes of one machine act as one store. Each server has its own, and any node may start alone, so a
 * node also reads the directories with which it has formed a cluster. Not thread-safe.
 */
public final class LinkedDirectories {

  private final JournalDirectory store;
  private final Path own;
  private final Duration timeout;
  private final Set<Path> missing = new TreeSet<>();
  private @Nullable ReplicatedMap map;
  private DirectorySet stored = DirectorySet.NONE;
  private DirectorySet found = DirectorySet.NONE;

  LinkedDirectories(JournalDirectory store, Duration timeout) {
    this.store = store;
    this.own = store.realPath();
    this.timeout = timeout;
  }

  /**
   * Adds the entries of the linked directories to those of this node's. A copy of a directory has none, because it must not follow its
   * original.
   */
  void read(LoadedEntries entries, BiConsumer<String, byte[]> observer) {
    stored = DirectorySet.of(entries.get(DirectorySet.KEY));
    found = new DirectorySet(stored.history(), Set.of(own), stored.sequence());
    Set<Path> seen = new HashSet<>(Set.of(own));
    Deque<Path> unread = new ArrayDeque<>(isRelocated() ? Set.of() : stored.directories());
    while (!unread.isEmpty()) {
      Path other = unread.remove();
      if (!seen.add(other)) {
        continue;
      }
      DirectorySet theirs = setIn(other);
      if (theirs.directories().contains(other) && theirs.agreesWith(found)) {
        store.readOther(other, observer.andThen(entries::add));
        found = found.union(new DirectorySet(theirs.history(), Set.of(other), theirs.sequence()));
        unread.addAll(theirs.directories());
      } else if (theirs.equals(DirectorySet.NONE) && Files.exists(other)) {
        StoreLog.LOG.linkedDirectoryEmpty(other, own);
      } else {
        missing.add(other);
      }
    }
    entries.remove(DirectorySet.KEY);
  }

  private DirectorySet setIn(Path directory) {
    Map<String, byte[]> newest = new HashMap<>();
    store.readOther(directory, (key, entry) -> {
      if (key.equals(DirectorySet.KEY) && EntryCodec.isNewer(entry, newest.get(key))) {
        newest.put(key, entry);
      }
    });
    return DirectorySet.of(newest.get(DirectorySet.KEY));
  }

  private boolean isRelocated() {
    return !stored.directories().isEmpty() && !stored.directories().contains(own);
  }

  /**
   * Adds this node's directory to those of the cluster, before the node imports an entry. Every member thus has it in its journal before this
   * node can acknowledge a change alone.
   *
   * @throws io.supervised.StartupException if the cluster has other data, or this node cannot know that its own is current
   */
  void link(ImportTarget map) throws InterruptedException {
    this.map = map;
    // In this order, because a linked node writes the key before any other entry.
    if (!stored.history().isEmpty()
        && map.localSnapshot().stream().anyMatch(segment -> !segment.isEmpty())
        && map.get(DirectorySet.KEY) == null) {
      throw StoreLog.LOG.otherHistory(own, StoreLog.LOG.noDefaultDirectory());
    }
    publish("");
  }

  /**
   * Ends the links of a directory that is configured, so that it can be the default again without its former partners.
   *
   * @param entries those of the directory, before they are imported
   */
  static void unlink(LoadedEntries entries, ReplicatedMap map) {
    DirectorySet former = DirectorySet.of(entries.remove(DirectorySet.KEY));
    if (!former.equals(DirectorySet.NONE) && map.get(DirectorySet.KEY) == null) {
      entries.add(DirectorySet.KEY, new DirectorySet("", Set.of(), former.sequence()).nextEntry());
    }
  }

  /** Names the history of a cluster that has started without data, which may have some from now on. To be called by a member. */
  public void joined() throws InterruptedException {
    publish(UUID.randomUUID().toString());
  }

  private void publish(String newHistory) throws InterruptedException {
    ReplicatedMap map = requireNonNull(this.map, "not linked");
    long start = System.nanoTime();
    while (true) {
      try {
        byte[] present = map.get(DirectorySet.KEY);
        DirectorySet cluster = DirectorySet.of(present);
        DirectorySet next = with(cluster).union(new DirectorySet(newHistory, Set.of(), 0));
        if (next.equals(cluster)
            || Waits.join(map.replace(DirectorySet.KEY, present, next.nextEntry()))
                .isEmpty()) {
          return;
        }
      } catch (CompletionException unconfirmed) {
        StoreLog.LOG.debug("the directories of the cluster are written again", unconfirmed);
      }
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw StoreLog.LOG.directoryNotLinked(own, timeout);
      }
      Thread.sleep(Backoff.FAILURE.millis());
    }
  }

  /** A running cluster of the same history is current, so the missing directories have nothing that it lacks. */
  private DirectorySet with(DirectorySet cluster) {
    if (!cluster.history().isEmpty() && cluster.agreesWith(found)) {
      return cluster.union(found).without(missing);
    }
    DirectorySet ours = isRelocated() ? continuedHere() : found;
    if (!cluster.agreesWith(ours)) {
      throw StoreLog.LOG.otherHistory(own, cluster.directories().toString());
    } else if (!missing.isEmpty()) {
      throw StoreLog.LOG.linkedDirectoriesMissing(own, missing);
    }
    return cluster.union(ours);
  }

  /** A moved or copied directory begins a history of its own. All nodes that share it derive the same name. */
  private DirectorySet continuedHere() {
    if (stored.directories().size() > 1) {
      throw StoreLog.LOG.linkedDirectoriesMissing(own, stored.directories());
    }
    UUID history = UUID.nameUUIDFromBytes((stored.history() + own).getBytes(UTF_8));
    return new DirectorySet(history.toString(), Set.of(own), stored.sequence());
  }
}
