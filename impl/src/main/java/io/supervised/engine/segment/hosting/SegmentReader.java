package io.supervised.engine.segment.hosting;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.HolderReader;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.SegmentListing;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.SegmentHint;
import io.supervised.engine.segment.SegmentLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Maps names to their segments and registry keys, and reads the registry entries of a segment. Thread-safe. */
public record SegmentReader(
    SegmentPlan plan,
    ChildRegistry registry,
    SegmentThreads threads,
    PlacedNames names,
    GroupWatch groups,
    RestorePause pause) {

  // ---- segments and keys

  /** The segment of a name by its hash. */
  int homeOf(String child) {
    return plan.homeOf().applyAsInt(child);
  }

  /** The segment that has written under a key. */
  int segmentOfKey(String key) {
    return RegistryKey.segmentOf(key, plan.homeOf());
  }

  /** The key of a name in a segment. */
  public String key(int segment, String child) {
    return segment == homeOf(child) ? child : RegistryKey.placed(segment, child);
  }

  /** Notes an entry that this node is about to write. */
  void beforeWrite(int segment, String child, ChildEntry entry) {
    groups.onEntry(child, entry);
    learn(segment, child, entry);
  }

  /** Records where a name was placed, from its entry in a segment. */
  private void learn(int segment, String child, ChildEntry entry) {
    if (entry.desired() instanceof DesiredState.Placed placed) {
      names.learn(child, new SegmentHint(placed.segment(), entry.moves()));
    } else if (segment != homeOf(child) && !(entry.desired() instanceof DesiredState.Moved)) {
      names.learn(child, new SegmentHint(segment, entry.moves()));
    }
  }

  // ---- reading

  /**
   * The entries of a segment by name.
   *
   * @param omitted how many evicted children are not among them
   * @param complete false if the archive was unavailable, so that the names that depend on it are missing
   */
  record Names(Map<String, ChildEntry> entries, int omitted, boolean complete) {}

  /** The archive, if it may have children of a segment. Placed and per-node children stay in the data grid. */
  public Optional<ArchiveReader> archiveOf(int segment) {
    return registry
        .archive()
        .filter(any -> segment != HeldSegments.LOCAL && segment < plan.hashed());
  }

  public TombstoneHorizon horizon(int segment) {
    return registry.horizon(name -> key(segment, name));
  }

  /**
   * Reads a segment without its evicted and archived children, except for declared and required ones. Blocks.
   *
   * @param storeFailing whether the archive is known to be unavailable
   */
  Names resident(int segment, Supplier<Stream<String>> required, boolean storeFailing) {
    if (segment != HeldSegments.LOCAL || !plan.declaredIn(segment).isEmpty()) {
      pause.catchUp(); // before a child of the segment can start
    }
    Names read = entries(segment, false, storeFailing);
    if (read.omitted() > 0 || archiveOf(segment).isPresent()) {
      List<String> missing = Stream.concat(
              plan.declaredIn(segment).stream().map(DeclaredChild::name),
              read.complete() ? required.get() : Stream.empty())
          .filter(child -> !read.entries().containsKey(child))
          .toList();
      TombstoneHorizon horizon = horizon(segment);
      read.entries()
          .putAll(unpurged(registry.forHolder().current(keys(segment, missing), horizon), horizon));
    }
    return read;
  }

  /** Reads the names that the data grid has, including evicted ones. Blocks. */
  Names all(int segment) {
    Names read = entries(segment, true, false);
    if (!read.complete()) {
      throw SegmentLog.LOG.archiveUnavailable(segment);
    }
    return read;
  }

  /** Reads all names of a segment, including the passivated children of at least some beans. Blocks. */
  public Map<String, ChildEntry> withPassivated(int segment, Collection<String> beans) {
    TombstoneHorizon horizon = horizon(segment);
    Map<String, ChildEntry> entries = new HashMap<>(
        archiveOf(segment).map(archive -> archive.entries(segment, beans)).orElse(Map.of()));
    entries
        .entrySet()
        .removeIf(row -> segmentOfKey(row.getKey()) != segment || horizon.hides(row.getValue()));
    entries.putAll(all(segment).entries());
    return entries;
  }

  /** Reads the entries of some names, except for those that were purged, as {@link HolderReader#lookUp} does. */
  CompletionStage<Map<String, ChildEntry>> lookUp(
      int segment, List<String> children, BiConsumer<String, Optional<byte[]>> stateRows) {
    TombstoneHorizon horizon = horizon(segment);
    return registry
        .forHolder()
        .lookUp(keys(segment, children), horizon, stateRows)
        .thenApply(entries -> unpurged(entries, horizon));
  }

  private List<String> keys(int segment, List<String> children) {
    return children.stream().map(child -> key(segment, child)).toList();
  }

  /** The entries by name. The horizon must have been read before them, because live entries are rewritten before it advances. */
  private static Map<String, ChildEntry> unpurged(
      Map<String, ChildEntry> entries, TombstoneHorizon horizon) {
    Map<String, ChildEntry> found = new HashMap<>();
    entries.forEach((key, entry) -> {
      if (!horizon.hides(entry)) {
        found.put(RegistryKey.name(key), entry);
      }
    });
    return found;
  }

  private Names entries(int segment, boolean withEvicted, boolean storeFailing) {
    if (plan.declaredIn(segment).stream().anyMatch(child -> plan.groups().has(child.name()))) {
      groups.read(); // what a grouped child may do depends on the others
    }
    if (segment == HeldSegments.LOCAL) {
      Map<String, ChildEntry> own = new LinkedHashMap<>();
      plan.declaredIn(segment)
          .forEach(child -> registry
              .read(child.name(), Consistency.IN_SYNC)
              .ifPresent(entry -> own.put(child.name(), entry)));
      return new Names(own, 0, true);
    }
    TombstoneHorizon horizon = horizon(segment);
    int hashed = segment % plan.hashed();
    boolean all = withEvicted && segment == hashed;
    SegmentListing listing =
        registry.guard().read(hashed, () -> registry.listings().list(hashed, all));
    Map<String, ChildEntry> listed = listing.decoded();
    listed.keySet().removeIf(key -> segmentOfKey(key) != segment);
    boolean complete = archiveOf(segment).isEmpty()
        || listed.isEmpty()
        || (!storeFailing && tryMergeRows(listed, horizon));
    if (!complete) {
      listed.entrySet().removeIf(each -> dependsOnArchive(each.getKey(), each.getValue()));
    }
    Map<String, ChildEntry> known = new LinkedHashMap<>();
    List<String> purged = new ArrayList<>();
    listed.forEach((key, entry) -> {
      String child = RegistryKey.name(key);
      if (!horizon.hides(entry)) {
        learn(segment, child, entry);
        known.put(child, entry);
      } else if (complete) { // otherwise a newer row may own the state that would be purged with it
        purged.add(child);
      }
    });
    purge(segment, purged, horizon);
    // placed children are always listed
    return new Names(known, segment == hashed ? listing.omitted() : 0, complete);
  }

  private boolean tryMergeRows(Map<String, ChildEntry> listed, TombstoneHorizon horizon) {
    try {
      registry.forHolder().mergeRows(listed, List.copyOf(listed.keySet()), horizon);
      return true;
    } catch (StateUnavailableException failed) {
      SegmentLog.LOG.debug("entries not compared with their rows", failed);
      return false;
    }
  }

  /** Children that are never passivated fail over without the database. */
  private boolean dependsOnArchive(String key, ChildEntry entry) {
    return ArchiveReader.covers(key)
        && !(entry.desired() instanceof DesiredState.Placed)
        && plan.declaration(key).isEmpty()
        && entry
            .storedSpec()
            .filter(spec -> !entry.isPassivated() && plan.neverPassivates(spec))
            .isEmpty();
  }

  /** Removes the entries of purged names of a segment. */
  void purge(int segment, List<String> children, TombstoneHorizon horizon) {
    purgeKeys(keys(segment, children), horizon);
  }

  /** A horizon stays valid, so this continues even if the segment moves. */
  private void purgeKeys(List<String> keys, TombstoneHorizon horizon) {
    if (!keys.isEmpty()) {
      threads.read(
          () -> registry.purge(keys, horizon),
          purged -> {
            var _ = purged.thenAccept(rest -> {
              if (!rest.isEmpty()) {
                threads.after(Backoff.HOUSEKEEPING.millis(), () -> purgeKeys(rest, horizon));
              }
            });
          },
          failed -> SegmentLog.LOG.debugf(failed, "%d names are not purged", keys.size()));
    }
  }
}
