package io.supervised.engine.registry.store;

import io.supervised.engine.codec.PendingWork;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.EntryTable.Row;
import java.io.UncheckedIOException;
import java.sql.Types;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives the indexed columns of a row from its entry. The values are stored format.
 *
 * <p>Release 95a146de writes rows without these columns. The row of a child therefore repeats the newness for which they were derived, so that
 * {@link #STALE} finds it.
 */
final class RowIndex {

  /** The status of a row that every full restart loads. */
  static final int RESIDENT = 0;

  /** The status of the entry of a passivated child. Its {@code round_no} is null if the child is placed, and therefore loaded. */
  static final int PASSIVATED = 1;

  /** The status of a state or a page of receipts, which is only ever read by its key. */
  static final int DEPENDENT = 2;

  static final String STALE = "(status IS NULL OR indexed_newness <> newness)";

  record Column(String name, int type) {}

  static final List<Column> COLUMNS = List.of(
      new Column("status", Types.INTEGER),
      new Column("segment_no", Types.INTEGER),
      new Column("indexed_newness", Types.VARCHAR),
      new Column("bean_hash", Types.VARCHAR),
      new Column("due_at", Types.BIGINT),
      new Column("round_no", Types.BIGINT));

  private static final int BEAN_HASH_LENGTH = 16;

  private RowIndex() {}

  /** The values of {@link #COLUMNS}. */
  static List<@Nullable Object> values(Row row, int segment) {
    String key = row.change().key();
    ChildEntry entry = decode(row.change()).orElse(null);
    if (RegistryKey.isState(key)) {
      // the states of declared children and the nodes' own records have no start operation
      boolean dependent = RegistryKey.isPage(key)
          || (entry != null
              && entry.desired() instanceof DesiredState.SavedState saved
              && !saved.startId().equals(DesiredState.NO_OPERATION));
      return Arrays.asList(dependent ? DEPENDENT : RESIDENT, segment, null, null, null, null);
    } else if (entry == null || !entry.isPassivated()) {
      return Arrays.asList(RESIDENT, segment, row.newness(), null, null, null);
    }
    long due =
        entry.history().ticks().isEmpty() && entry.parked() == 0 ? entry.work().due() : 0;
    return Arrays.asList(
        PASSIVATED,
        segment,
        row.newness(),
        entry.storedSpec().map(spec -> beanHash(spec.bean())).orElse(null),
        due == PendingWork.NEVER ? null : due,
        RegistryKey.segment(key).isPresent() ? null : entry.written().grant().round());
  }

  /** A hash, since a name has no maximum length, and databases differ in which names they treat as equal. */
  static String beanHash(String bean) {
    return EntryTable.sha256(bean).substring(0, BEAN_HASH_LENGTH);
  }

  static Optional<ChildEntry> decode(EntryChange change) {
    try {
      return EntryCodec.read(change.key(), change.entry());
    } catch (UncheckedIOException damaged) { // it stays resident, and its reader reports it
      return Optional.empty();
    }
  }
}
