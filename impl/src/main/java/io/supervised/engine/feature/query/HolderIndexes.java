package io.supervised.engine.feature.query;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.jdbc.index.QueryLog;
import io.supervised.engine.registry.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/** The {@link SegmentIndex}es of one node whose store has no index table. Thread-safe. */
final class HolderIndexes {

  /** A query first indexes what has changed since the last pass. */
  static final Duration INTERVAL = Duration.ofSeconds(2);

  private record Key(int segment, String prefix) {}

  private final Map<String, Selection> types;
  private final GridEntities grid;
  private final Optional<Store> store;
  private final Map<Key, SegmentIndex> indexes = new ConcurrentHashMap<>();

  /** {@code types} selects all entities of each type, by its prefix. */
  HolderIndexes(Map<String, Selection> types, GridEntities grid, Optional<Store> store) {
    this.types = types;
    this.grid = grid;
    this.store = store;
  }

  /** Empty if the selection is of another release, whose fields differ. */
  Optional<SegmentIndex> of(int segment, Selection selection) {
    Selection own = types.get(selection.prefix());
    return store
        .filter(_ -> own != null
            && own.schema().equals(selection.schema())
            && own.beans().equals(selection.beans()))
        .map(present -> indexes.computeIfAbsent(
            new Key(segment, selection.prefix()),
            _ -> new SegmentIndex(
                segment,
                requireNonNull(own),
                grid,
                present.eviction().newSegment().entries())));
  }

  /** Brings the indexes of the held segments up to date, and drops the others. Blocks. */
  void maintain(int segments, IntPredicate held) {
    indexes.forEach((key, index) -> {
      if (!held.test(key.segment())) {
        index.drop();
      }
    });
    for (int segment = 0;
        segment < segments && !Thread.currentThread().isInterrupted();
        segment++) {
      for (Selection type : held.test(segment) ? types.values() : List.<Selection>of()) {
        try {
          of(segment, type).ifPresent(SegmentIndex::refresh);
        } catch (RuntimeException failed) {
          QueryLog.LOG.debugf(failed, "segment %d is indexed by its next query", segment);
        }
      }
    }
  }
}
