package io.supervised.engine.registry;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Reads the entries of whole segments, with the archived ones unless a method says otherwise. Only {@link #currentIn} waits for a current copy. Thread-safe. */
public record RegistryListings(ChildRegistry registry) {

  private static final long ENTRY_OVERHEAD = 150;

  /** Visits the entries of all names, with their {@link RegistryKey}s. */
  public void forEach(BiConsumer<String, ChildEntry> action) {
    forEach(List.of(), action);
  }

  /** The same for a caller that selects some beans, as with {@link #in}. */
  public void forEach(Collection<String> beans, BiConsumer<String, ChildEntry> action) {
    if (registry.archive().filter(ArchiveReader::isIndexed).isEmpty()) {
      listAll(true, action);
      return;
    }
    for (int segment = 0; segment < requireNonNull(registry.map()).segmentCount(); segment++) {
      Map<String, ChildEntry> entries = in(segment, beans);
      entries.values().removeIf(ChildEntry::isUnreadable);
      entries.forEach(action);
    }
  }

  /** As {@code forEach}, without evicted and archived children, all of which are passivated. Returns the number of evicted ones. */
  public long forEachResident(BiConsumer<String, ChildEntry> action) {
    return listAll(false, action);
  }

  private long listAll(boolean withEvicted, BiConsumer<String, ChildEntry> action) {
    ReplicatedMap replicated = registry.map();
    BiConsumer<String, byte[]> decoding = (key, frame) -> {
      if (!RegistryKey.isState(key)) {
        EntryCodec.read(key, frame).ifPresent(entry -> action.accept(key, entry));
      }
    };
    long omitted = 0;
    if (replicated != null && replicated.evicts()) { // a listing spares loading the states
      for (int segment = 0; segment < replicated.segmentCount(); segment++) {
        SegmentListing listing = replicated.list(segment, withEvicted);
        listing.entries().forEach(decoding);
        omitted += listing.omitted();
      }
    } else if (replicated != null) {
      replicated.forEach(decoding);
    }
    return omitted;
  }

  /**
   * All entries of a segment except states, by {@link RegistryKey}, with placeholders for those in the format of a newer version.
   *
   * @param beans unless empty, the archived children of other beans are not read
   */
  public Map<String, ChildEntry> in(int segment, Collection<String> beans) {
    Map<String, ChildEntry> rows = rowsIn(segment, beans);
    return overlay(rows, list(segment, true));
  }

  /** As {@link #in}, but with every acknowledged write; see {@link ReplicaGuard#read}. */
  public Map<String, ChildEntry> currentIn(int segment, Collection<String> beans) {
    Map<String, ChildEntry> rows = rowsIn(segment, beans);
    return overlay(rows, registry.guard().read(segment, () -> list(segment, true)));
  }

  /**
   * As {@link #in}, for one page of a listing that visits the segments in ascending order. If each selected child is on the page, the archive
   * needs at most three statements.
   *
   * @param prefix as for {@link EntryArchive#entriesFrom}
   * @param continues whether the page follows another one
   */
  public IntFunction<Map<String, ChildEntry>> forPage(
      Collection<String> beans, String prefix, int size, boolean continues) {
    if (registry.archive().filter(ArchiveReader::isIndexed).isEmpty()) {
      return segment -> in(segment, beans);
    }
    ArchiveReader archive = registry.archive().orElseThrow();
    int children = Math.max(size, size + 1); // one more tells whether another page follows
    return new IntFunction<>() {
      private int first;
      private List<Map<String, byte[]>> rows = List.of();

      @Override
      public Map<String, ChildEntry> apply(int segment) {
        if (segment >= first + rows.size()) {
          first = segment;
          // The children of a continued segment may all be on earlier pages, or may fill this one.
          rows = archive.entriesFrom(
              segment, beans, prefix, continues && rows.isEmpty() ? 0 : children);
        }
        return overlay(
            new SegmentListing(rows.get(segment - first), 0).decoded(), list(segment, true));
      }
    };
  }

  /** Precedes the read of the data grid, which keeps a child for minutes after its passivation. */
  private Map<String, ChildEntry> rowsIn(int segment, Collection<String> beans) {
    return registry.archive().map(reader -> reader.entries(segment, beans)).orElse(Map.of());
  }

  private static Map<String, ChildEntry> overlay(
      Map<String, ChildEntry> rows, SegmentListing listing) {
    Map<String, ChildEntry> entries = listing.decoded();
    rows.forEach(
        (key, row) -> entries.merge(key, row, (copy, same) -> row.isNewerThan(copy) ? row : copy));
    return entries;
  }

  /** Visits the entries and states that the data grid has in a segment, undecoded. */
  public void forEachFrameIn(int segment, BiConsumer<String, byte[]> action) {
    requireNonNull(registry.map(), "not open").forEachIn(segment, action);
  }

  /** As {@link ReplicatedMap#ownCopy}. */
  public Optional<ReplicatedMap.Copy> ownCopy(int segment) {
    return Optional.ofNullable(registry.map()).flatMap(map -> map.ownCopy(segment));
  }

  /** The entries that the data grid has in a segment, without the states. */
  public SegmentListing list(int segment, boolean withEvicted) {
    ReplicatedMap replicated = registry.map();
    return replicated == null
        ? new SegmentListing(Map.of(), 0)
        : replicated.list(segment, withEvicted);
  }

  /** All encoded states, by {@link RegistryKey}. A node that evicts returns a {@link StateSnapshot} of its own replicas. */
  public Map<String, byte[]> states() {
    Map<String, byte[]> states = new HashMap<>();
    ReplicatedMap replicated = registry.map();
    if (replicated != null && replicated.evicts()) {
      return new StateSnapshot(replicated.localSnapshot());
    } else if (replicated != null) {
      replicated.forEach((key, frame) -> {
        if (RegistryKey.isState(key)) {
          states.put(key, frame);
        }
      });
    }
    return states;
  }

  /** Runs one of the counts of the archive; empty without an indexed archive. */
  public <T> Optional<T> countIndexed(Function<EntryArchive, T> count) {
    return registry.archive().flatMap(reader -> reader.count(count));
  }

  /** Estimates the memory that this node's own copies of entries take, by scanning them. */
  public long localBytes() {
    LongAdder bytes = new LongAdder();
    requireNonNull(registry.map(), "not open")
        .forEachInHeap((key, frame) -> bytes.add(ENTRY_OVERHEAD + key.length() + frame.length));
    return bytes.sum();
  }
}
