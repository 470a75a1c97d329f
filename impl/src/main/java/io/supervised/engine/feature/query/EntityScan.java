package io.supervised.engine.feature.query;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.thread.Lazy;
import io.supervised.engine.codec.index.IndexSchema;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.feature.query.StoredEntities.Entity;
import io.supervised.engine.jdbc.index.Selections;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.segment.Registrar.HolderMatches;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.hosting.HostedSegment;
import io.supervised.engine.segment.hosting.SegmentAccess;
import io.supervised.engine.segment.hosting.SegmentReader;
import io.supervised.engine.segment.registrar.SegmentPart;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Selects from the entities whose names hash to one segment, wherever they have moved. With a store, it reads the candidates of an
 * index. Without one, it scans all, and reuses their values while there is memory and their bytes are the same. Thread-safe.
 */
final class EntityScan implements SegmentPart.Queries {
  private final int segment;
  private final ChildRegistry registry;
  private final SegmentAccess access;
  private final SegmentReader reader;
  private final StoredEntities stored;
  private final GridEntities grid;
  private final HolderIndexes indexes;
  private final Supplier<Collection<HostedSegment>> held;
  private final Map<String, SoftReference<LastScan>> lastByPrefix =
      new HashMap<>(); // guarded by this

  private record LastScan(IndexSchema schema, DecodedEntities entities) {}

  EntityScan(
      SegmentAccess access,
      GridEntities grid,
      HolderIndexes indexes,
      Supplier<Collection<HostedSegment>> held) {
    this.held = held;
    this.access = access;
    this.segment = access.number();
    this.grid = grid;
    this.indexes = indexes;
    this.registry = grid.registry();
    this.reader = access.reader();
    this.stored = grid.stored();
  }

  /**
   * The replica may already have a state that a failover would still discard, so the reply waits for the writes in
   * flight.
   */
  @Override
  public CompletionStage<SegmentMatches> select(Selection selection) {
    return access
        .readCurrent(() -> matchesAmong(candidates(selection), selection))
        .thenCompose(matches ->
            access.confirmWrites().thenApply(safe -> safe ? matches : SegmentMatches.UNSETTLED))
        .exceptionally(failure -> {
          SegmentLog.LOG.debugf(failure, "segment %d not queried", segment);
          return failure.getCause() instanceof StateUnavailableException unreadable
              ? SegmentMatches.unreadable(String.valueOf(unreadable.getMessage()))
              : SegmentMatches.UNSETTLED;
        });
  }

  @Override
  public CompletionStage<HolderMatches> selectHeld(Selection selection, BitSet segments) {
    return new HeldScan(selection, segments, held.get()).run(access);
  }

  SegmentAccess access() {
    return access;
  }

  /** Blocks. */
  List<Entity> candidates(Selection selection) {
    return reader.archiveOf(segment).isPresent()
        ? withArchive(selection)
        : registry.guard().read(segment, () -> inGrid(selection));
  }

  SegmentMatches matchesAmong(List<Entity> entities, Selection selection) {
    TreeMap<Position, Entity> first = new TreeMap<>(Selections.comparator(selection));
    int limit = selection.window().limit();
    long count = 0;
    for (Entity entity : entities) {
      Position position = stored.locate(selection, entity);
      if (position != null) {
        count++;
        if (first.size() < limit) {
          first.put(position, entity);
        } else if (limit > 0 && Selections.compare(selection, position, first.lastKey()) < 0) {
          first.put(position, entity);
          first.pollLastEntry();
        }
      }
    }
    return SegmentMatches.of(
        first.entrySet().stream()
            .map(each ->
                Selections.match(selection, each.getKey(), each.getValue().values()))
            .toList(),
        count);
  }

  private List<Entity> withArchive(Selection selection) {
    List<Entity> entities = new ArrayList<>();
    reader.withPassivated(segment, selection.beans()).forEach((name, entry) -> {
      if (name.startsWith(selection.prefix())) {
        add(
            entry.isElsewhere() ? current(selection, name) : read(selection, name, entry),
            entities);
      }
    });
    return entities;
  }

  private List<Entity> inGrid(Selection selection) {
    // It is read before the first entry, or it could hide one that has been rewritten meanwhile.
    Supplier<TombstoneHorizon> horizon = new Lazy<>(() -> reader.horizon(segment))::get;
    List<Entity> entities = new ArrayList<>();
    List<String> declined = registry.evicts()
        ? readEvicted(selection, horizon, entities)
        : scanHeap(selection, horizon.get(), entities);
    declined.forEach(name -> add(current(selection, name), entities));
    return entities;
  }

  /** Adds the entities, and returns the names that {@link #current} must find. */
  private synchronized List<String> scanHeap(
      Selection selection, TombstoneHorizon horizon, List<Entity> entities) {
    LastScan last = Optional.ofNullable(lastByPrefix.get(selection.prefix()))
        .map(SoftReference::get)
        .filter(scan -> scan.schema().equals(selection.schema()))
        .orElseGet(() -> new LastScan(selection.schema(), new DecodedEntities(selection.prefix())));
    List<String> declined = last.entities()
        .scan(
            action -> registry.listings().forEachFrameIn(segment, action),
            (name, entry, state) -> grid.decode(selection, name, entry, state),
            entities::add);
    lastByPrefix.put(selection.prefix(), new SoftReference<>(last));
    if (!horizon.equals(TombstoneHorizon.NONE)) {
      entities.removeIf(entity -> horizon.hides(entity.entry()));
    }
    return declined;
  }

  /**
   * As {@link #scanHeap}, but it remembers nothing, because the evicted states would return to the heap. With an index, it stops
   * after one match more than the limit, which tells the caller that there are more.
   */
  private List<String> readEvicted(
      Selection selection, Supplier<TombstoneHorizon> horizon, List<Entity> entities) {
    List<String> declined = new ArrayList<>();
    int limit = selection.window().limit();
    TreeSet<Position> first = new TreeSet<>(Selections.comparator(selection));
    Consumer<String> read = name -> {
      TombstoneHorizon purged = horizon.get();
      grid.read(selection, name)
          .get()
          .ifPresentOrElse(
              decoded -> {
                Entity entity = decoded.entity();
                Position position = entity == null || purged.hides(entity.entry())
                    ? null
                    : stored.locate(selection, entity);
                if (position != null) {
                  add(entity, entities);
                  if (limit > 0 && first.add(position) && first.size() > limit + 1) {
                    first.pollLast();
                  }
                }
              },
              () -> declined.add(name));
    };

    indexes
        .of(segment, selection)
        .filter(_ -> limit > 0 || !selection.conditions().isEmpty()) // or all are read anyway
        .flatMap(index -> index.select(selection, (name, position) -> {
          // An entity that has changed since the index has read it may be at another position.
          boolean wanted =
              first.size() <= limit || Selections.compare(selection, position, first.last()) < 0;
          if (wanted) {
            read.accept(name);
          }
          return wanted;
        }))
        .orElseGet(() -> grid.namesIn(segment, selection.prefix()))
        .forEach(read);
    return declined;
  }

  private static void add(@Nullable Entity entity, List<Entity> entities) {
    if (entity != null) {
      entities.add(entity);
    }
  }

  private @Nullable Entity read(Selection selection, String key, ChildEntry entry) {
    if (entry.storedSpec().isEmpty() && !entry.isUnreadable()) {
      return null;
    }
    Optional<ChildEntry> state = registry.readState(key, Consistency.ACKNOWLEDGED);
    if (state.isEmpty()
        && entry.isPassivated()
        && entry.history().entity().hasState()
        && reader.archiveOf(segment).isPresent()) {
      throw RegistryLog.LOG.stateRowMissing(RegistryKey.name(key));
    }
    return stored.read(selection, key, entry, state);
  }

  /**
   * Finds an entity wherever it is. Reads the entry again after the state, because the segment that an entity leaves
   * deletes its state.
   */
  private @Nullable Entity current(Selection selection, String name) {
    String key = reader.key(registry.locate(name).segment().orElse(segment), name);
    ChildEntry entry = registry.read(key, Consistency.IN_SYNC).orElse(null);
    Entity entity = entry == null ? null : read(selection, key, entry);
    if (entry != null
        && (entry.isElsewhere()
            ? registry.locate(name).hasLeft(entry, reader::key)
            : registry
                .read(key, Consistency.IN_SYNC)
                .filter(ChildEntry::isElsewhere)
                .isPresent())) {
      throw new IllegalStateException("'" + name + "' is moving");
    }
    return entity;
  }
}
