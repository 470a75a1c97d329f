package io.supervised.engine.node.query;

import io.supervised.engine.base.text.Durations;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.codec.index.IndexedValues;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.query.IndexTable;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.entity.StoredEntities;
import io.supervised.engine.segment.entity.StoredEntities.Entity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Checks the candidates of the index table by the rules that the holders apply, so that both give the same result. Used for one query. */
final class TableScan implements IndexTable.Candidates {
  private static final long MOVE_POLL_NANOS = 20_000_000;

  private final Selection selection;
  private final StoredEntities stored;
  private final List<Match> first = new ArrayList<>();
  private @Nullable Position last;
  private long count;
  private boolean moving;

  private TableScan(Selection selection, StoredEntities stored) {
    this.selection = selection;
    this.stored = stored;
  }

  /** Blocks. Begins again while a candidate is between two segments, at most until the deadline. */
  static SegmentMatches run(
      Selection selection, IndexTable table, StoredEntities stored, Duration deadline) {
    long end = System.nanoTime() + CallOptions.nanos(deadline);
    do {
      TableScan scan = new TableScan(selection, stored);
      table.select(selection, scan);
      if (!scan.moving) {
        return SegmentMatches.of(scan.first, scan.count);
      }
      LockSupport.parkNanos(MOVE_POLL_NANOS);
    } while (System.nanoTime() - end < 0);
    throw QueryLog.LOG.incomplete(selection.prefix(), Durations.format(deadline), null);
  }

  @Override
  public boolean stored(String key, ChildEntry entry, ChildEntry state, String orderKey) {
    Entity entity = RegistryKey.name(key).startsWith(selection.prefix())
        ? stored.read(selection, key, entry, Optional.of(state))
        : null;
    moving = entity != null && entry.desired() instanceof DesiredState.Moved;
    return entity == null
        || (!moving && add(stored.locate(selection, entity), entity.values(), orderKey));
  }

  @Override
  public boolean summarized(String id, IndexedValues values, String orderKey) {
    return add(selection.locate(id, values), values, orderKey);
  }

  @Override
  public long expiryClock() {
    return stored.expiryClock();
  }

  /** Returns whether more are wanted. */
  private boolean add(@Nullable Position position, IndexedValues values, String orderKey) {
    int limit = selection.window().limit();
    if (position != null && position.key().equals(orderKey) && !position.equals(last)) {
      last = position;
      count++;
      if (limit > 0) {
        first.add(selection.match(position, values));
      }
    }
    return limit == 0 || count < limit;
  }
}
