package io.supervised.engine.segment.hosting;

import io.supervised.engine.codec.NewerStateException;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.table.TransactionalRows;
import io.supervised.engine.segment.SegmentLog;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The database row of a state that is written in the application's transactions. Its version fences previous writers. All methods block. */
record StateRow(TransactionalRows rows, String key, String child) {
  /**
   * Gives the row a new version, so that no transaction with an older one can commit. Waits for one that has already written the row.
   *
   * @param replicated the state in the data grid, which is newer than the row while the store lags
   * @return the newer of the two states, as written
   */
  ChildEntry claim(Version version, Optional<ChildEntry> replicated) {
    try {
      while (true) {
        byte[] row = rows.read(key);
        Optional<ChildEntry> newest = newer(row, replicated);
        DesiredState state = newest
            .map(ChildEntry::desired)
            .orElse(new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.NONE));
        ChildEntry claimed = new ChildEntry(state, version, version, null);
        if (newest.filter(entry -> entry.isNewerThan(claimed)).isPresent()) {
          throw SegmentLog.LOG.fenced(child);
        } else if (rows.replace(key, row, EntryCodec.of(claimed))) {
          return claimed;
        }
      }
    } catch (SQLException failed) {
      throw SegmentLog.LOG.rowFailed(child, String.valueOf(failed.getMessage()));
    }
  }

  /** Returns the newer of the row and the state in the data grid, without fencing anyone. */
  Optional<ChildEntry> read(Optional<ChildEntry> replicated) {
    try {
      return newer(rows.read(key), replicated);
    } catch (SQLException failed) {
      throw SegmentLog.LOG.rowFailed(child, String.valueOf(failed.getMessage()));
    }
  }

  private Optional<ChildEntry> newer(byte @Nullable [] row, Optional<ChildEntry> replicated) {
    Optional<ChildEntry> stored = Optional.ofNullable(row)
        .map(frame -> EntryCodec.read(key, frame).orElseThrow(NewerStateException::unknownFormat));
    return Stream.concat(stored.stream(), replicated.stream())
        .reduce((one, other) -> other.isNewerThan(one) ? other : one);
  }

  void writeInTransaction(ChildEntry state) {
    try {
      if (!rows.updateInTransaction(key, EntryCodec.of(state))) {
        throw SegmentLog.LOG.fenced(child);
      }
    } catch (SQLException failed) {
      throw SegmentLog.LOG.rowFailed(child, String.valueOf(failed.getMessage()));
    }
  }
}
