package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.state.TransactionalWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.SegmentLog;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Writes the states of one activation to their {@link StateRow} in transactions, and to the data grid after them. Thread-safe. */
record RowStateWriter(StateRow row, ReplicatingStateWriter grid, UUID startId)
    implements TransactionalWriter {
  @Override
  public Snapshot open() {
    Version version = reserve(Snapshot.NONE).written();
    ChildEntry claimed = row.claim(version, grid.storedState());
    return grid.openClaimed(claimed);
  }

  @Override
  public boolean hasOwnRecord() {
    return grid.hasOwnRecord();
  }

  @Override
  public boolean isSuccessor() {
    return grid.isSuccessor();
  }

  @Override
  public void offerToSuccessor(Snapshot last, Snapshot next) {
    grid.offerToSuccessor(last, next);
  }

  @Override
  public RowWrite writeInTransaction(Snapshot state) {
    ChildEntry written = reserve(state);
    row.writeInTransaction(written);
    return reported -> row.isCommitted(
        written, reported, () -> reserve(Snapshot.NONE).written(), grid::storedState);
  }

  private ChildEntry reserve(Snapshot state) {
    return grid.reserve(state).orElseThrow(() -> SegmentLog.LOG.fenced(row.child()));
  }

  @Override
  public CompletionStage<WriteOutcome> write(Snapshot state, boolean changed) {
    return grid.write(state, changed);
  }

  @Override
  public byte[] readPage(String page) {
    return grid.readPage(page);
  }

  @Override
  public CompletionStage<WriteOutcome> writePage(String page, byte[] content) {
    return grid.writePage(page, content);
  }

  @Override
  public CompletionStage<Boolean> isTerminated() {
    return grid.isTerminated();
  }
}
