package io.supervised.engine.segment.hosting;

import io.supervised.engine.codec.NewerStateException;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import io.supervised.engine.segment.SegmentLog;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The database row of a state that is written in the application's transactions. Its version fences previous writers. All methods block. */
record StateRow(TransactionalRows rows, String key, String child) {
  /** The failure that has broken a commit has often broken other connections of the pool too. */
  private static final int ATTEMPTS = 3;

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
        ChildEntry claimed = withVersion(version, newer(row, replicated));
        if (rows.replace(key, row, EntryCodec.of(claimed))) {
          return claimed;
        }
      }
    } catch (SQLException failed) {
      throw SegmentLog.LOG.rowFailed(child, String.valueOf(failed.getMessage()));
    }
  }

  private ChildEntry withVersion(Version version, Optional<ChildEntry> newest) {
    DesiredState state = newest
        .map(ChildEntry::desired)
        .orElse(new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.NONE));
    ChildEntry claimed = new ChildEntry(state, version, version, null);
    if (newest.filter(entry -> entry.isNewerThan(claimed)).isPresent()) {
      throw SegmentLog.LOG.fenced(child);
    }
    return claimed;
  }

  /**
   * Whether the transaction that has written an entry has committed. The version tells, because a transaction may leave
   * the state unchanged. An older row is claimed, which waits for a commit that is still in progress.
   *
   * @param reported whether the transaction manager has reported a commit, which one read then confirms
   */
  boolean isCommitted(
      ChildEntry written,
      boolean reported,
      Supplier<Version> versions,
      Supplier<Optional<ChildEntry>> replicated) {
    Version fence = null;
    for (int failures = 0; ; ) {
      try {
        byte[] row = rows.read(key);
        ChildEntry stored = newer(row, Optional.empty()).orElse(null);
        if (row == null || stored == null || written.isNewerThan(stored)) {
          fence = Objects.requireNonNullElseGet(fence, versions);
          if (rows.replace(
              key, row, EntryCodec.of(withVersion(fence, newer(row, replicated.get()))))) {
            return false;
          }
        } else if (stored.written().equals(fence)) {
          return false; // the reply to the claim was lost
        } else if (stored.isNewerThan(written) && (!reported || fence != null)) {
          throw SegmentLog.LOG.fenced(child);
        } else if (reported || rows.replace(key, row, row)) { // a pool may read uncommitted rows
          return true;
        }
      } catch (SQLException failed) {
        if (++failures == ATTEMPTS || Thread.currentThread().isInterrupted()) {
          throw SegmentLog.LOG.rowFailed(child, String.valueOf(failed.getMessage()));
        }
      }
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

  /** Returns false if the row is missing or newer. */
  boolean writeInTransaction(ChildEntry state) {
    try {
      return rows.updateInTransaction(key, EntryCodec.of(state));
    } catch (SQLException failed) {
      throw SegmentLog.LOG.rowFailed(child, String.valueOf(failed.getMessage()));
    }
  }
}
