package io.supervised.engine.segment.hosting;

import io.supervised.engine.codec.index.IndexSchema;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.hosting.StoredEntities.Entity;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Scans the entities whose names hash to one segment, wherever they have moved. It remembers the values that it has read while there is memory, and
 * reuses them as long as the entry and the state have the same bytes. Blocks. Thread-safe.
 */
final class EntityScan {
  private final int segment;
  private final SegmentHost host;
  private final StoredEntities stored;
  private final Map<String, SoftReference<LastScan>> lastByPrefix = new ConcurrentHashMap<>();

  /** The undecoded entries of one entity type by name, and their states by key. */
  private record Frames(Map<String, byte[]> entries, Function<String, byte @Nullable []> states) {}

  private record LastScan(IndexSchema schema, Map<String, Decoded> byName) {}

  @SuppressWarnings("ArrayRecordComponent") // never compared as a whole
  private record Decoded(
      String stateKey,
      byte[] entry,
      byte @Nullable [] state,
      @Nullable Entity entity) {}

  EntityScan(int segment, SegmentHost host) {
    this.segment = segment;
    this.host = host;
    this.stored = new StoredEntities(host);
  }

  SegmentMatches select(Selection selection) {
    List<Entity> entities = host.reader().archiveOf(segment).isPresent()
        ? withArchive(selection)
        : host.registry().guard().read(segment, () -> inGrid(selection));
    TreeMap<Position, Entity> first = new TreeMap<>(selection.order()::compare);
    long count = 0;
    for (Entity entity : entities) {
      Position position = stored.locate(selection, entity);
      if (position != null) {
        count++;
        first.put(position, entity);
        if (first.size() > selection.window().limit()) {
          first.pollLastEntry();
        }
      }
    }
    return SegmentMatches.of(
        first.entrySet().stream()
            .map(each -> selection.match(each.getKey(), each.getValue().values()))
            .toList(),
        count);
  }

  private List<Entity> withArchive(Selection selection) {
    List<Entity> entities = new ArrayList<>();
    host.reader().withPassivated(segment, selection.beans()).forEach((name, entry) -> {
      if (name.startsWith(selection.prefix())) {
        add(isElsewhere(entry) ? current(selection, name) : read(selection, name, entry), entities);
      }
    });
    return entities;
  }

  private List<Entity> inGrid(Selection selection) {
    Map<String, Decoded> before = Optional.ofNullable(lastByPrefix.get(selection.prefix()))
        .map(SoftReference::get)
        .filter(last -> last.schema().equals(selection.schema()))
        .map(LastScan::byName)
        .orElse(Map.of());
    Map<String, Decoded> now = new HashMap<>(2 * before.size());
    List<Entity> entities = new ArrayList<>();
    // first, or it could hide an entry that has been rewritten meanwhile
    TombstoneHorizon horizon = host.reader().horizon(segment);
    Frames frames = frames(selection.prefix(), before.size());
    frames.entries().forEach((name, frame) -> {
      Decoded decoded = before.get(name);
      String stateKey = decoded == null ? RegistryKey.stateOf(name) : decoded.stateKey();
      byte[] state = frames.states().apply(stateKey);
      if (decoded == null
          || !Arrays.equals(decoded.entry(), frame)
          || !Arrays.equals(decoded.state(), state)) {
        ChildEntry entry = EntryCodec.readOrUnreadable(name, frame);
        if (isElsewhere(entry) || (state == null && entry.storedSpec().isPresent())) {
          add(current(selection, name), entities);
          return;
        }
        Optional<ChildEntry> saved =
            Optional.ofNullable(state).map(bytes -> EntryCodec.readOrUnreadable(stateKey, bytes));
        decoded = new Decoded(stateKey, frame, state, stored.read(selection, name, entry, saved));
      }
      now.put(name, decoded);
      if (decoded.entity() != null && !horizon.hides(decoded.entity().entry())) {
        entities.add(decoded.entity());
      }
    });
    if (!host.registry().evicts()) { // or the evicted states would return to the heap
      lastByPrefix.put(
          selection.prefix(), new SoftReference<>(new LastScan(selection.schema(), now)));
    }
    return entities;
  }

  private Frames frames(String prefix, int expected) {
    if (host.registry().evicts()) {
      Map<String, byte[]> entries =
          new HashMap<>(host.registry().listings().list(segment, true).entries());
      entries.keySet().removeIf(name -> !name.startsWith(prefix));
      return new Frames(
          entries, key -> host.registry().readFrame(key, Consistency.AVAILABLE).orElse(null));
    }
    String statePrefix = RegistryKey.stateOf(prefix);
    Map<String, byte[]> entries = new HashMap<>(2 * expected);
    Map<String, byte[]> states = new HashMap<>(2 * expected);
    host.registry().listings().forEachFrameIn(segment, (key, frame) -> {
      if (key.startsWith(prefix)) {
        entries.put(key, frame);
      } else if (key.startsWith(statePrefix)) {
        states.put(key, frame);
      }
    });
    return new Frames(entries, states::get);
  }

  private static void add(@Nullable Entity entity, List<Entity> entities) {
    if (entity != null) {
      entities.add(entity);
    }
  }

  private static boolean isElsewhere(ChildEntry entry) {
    return entry.desired() instanceof DesiredState.Placed
        || entry.desired() instanceof DesiredState.Moved;
  }

  private @Nullable Entity read(Selection selection, String key, ChildEntry entry) {
    return entry.storedSpec().isEmpty() && !entry.isUnreadable()
        ? null
        : stored.read(
            selection, key, entry, host.registry().readState(key, Consistency.ACKNOWLEDGED));
  }

  /** Finds an entity wherever it is. Reads the entry again after the state, because the segment that an entity leaves deletes its state. */
  private @Nullable Entity current(Selection selection, String name) {
    String key = host.reader().key(host.registry().locate(name).segment().orElse(segment), name);
    ChildEntry entry = host.registry().read(key, Consistency.IN_SYNC).orElse(null);
    Entity entity = entry == null ? null : read(selection, key, entry);
    if (entry != null
        && (isElsewhere(entry)
            || host.registry()
                .read(key, Consistency.IN_SYNC)
                .filter(EntityScan::isElsewhere)
                .isPresent())) {
      throw new IllegalStateException("'" + name + "' is moving");
    }
    return entity;
  }
}
