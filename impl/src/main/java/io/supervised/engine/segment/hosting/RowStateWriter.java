package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.state.TransactionalWriter;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.StartRequest;

/** Writes the states of one activation to their {@link StateRow} in transactions, and to the data grid after them. Thread-safe. */
final class RowStateWriter extends ReplicatingStateWriter implements TransactionalWriter {

  private final StateRow row;

  RowStateWriter(StateRow row, SegmentStates states, StartRequest request, SegmentServices shared) {
    super(states, request, shared);
    this.row = row;
  }

  @Override
  public Snapshot open() {
    Version version = reserveOrFail(Snapshot.NONE).written();
    ChildEntry claimed = row.claim(version, storedState());
    return openClaimed(claimed);
  }

  @Override
  public RowWrite writeInTransaction(Snapshot state) {
    ChildEntry written = reserveOrFail(state);
    if (!row.writeInTransaction(written)) {
      // Only its own writes show the store a second cluster or deleted rows.
      repeatLastWrite();
      throw SegmentLog.LOG.fenced(row.child());
    }
    return reported -> row.isCommitted(
        written, reported, () -> reserveOrFail(Snapshot.NONE).written(), this::storedState);
  }

  private ChildEntry reserveOrFail(Snapshot state) {
    return reserve(state).orElseThrow(() -> SegmentLog.LOG.fenced(row.child()));
  }
}
