package io.supervised.job.core;

import io.supervised.job.rows.Input;
import io.supervised.job.rows.Output;
import org.jspecify.annotations.Nullable;

/** The rows of batches. Their counts change in the same commit as their jobs. */
final class BatchTable {

  private final QueueState state;
  private final CallbackLists callbacks;

  BatchTable(QueueState state, CallbackLists callbacks) {
    this.state = state;
    this.callbacks = callbacks;
  }

  private @Nullable BatchRow stored(String id) {
    byte[] row = state.rows.get(Keys.BATCH + id);
    return row == null ? null : BatchRow.decode(id, row);
  }

  private boolean hasExpired(BatchRow batch) {
    return batch.retainedFrom != 0 && batch.retainedFrom + state.retention <= state.now;
  }

  /** Null if it does not exist or has expired. */
  @Nullable
  BatchRow find(String id) {
    BatchRow batch = stored(id);
    return batch == null || hasExpired(batch) ? null : batch;
  }

  /** Null unless a batch still retains the job. */
  @Nullable
  BatchRow of(JobRow job) {
    BatchRow batch = job.batch == 0 ? null : find(job.subject.id());
    return batch != null && batch.number == job.batch ? batch : null;
  }

  BatchRow findOrCreate(String id) {
    BatchRow batch = find(id);
    if (batch == null) {
      expire(id);
      batch = new BatchRow(id, state.stamp());
      state.rows.insert(Keys.BATCH + id, batch.encode());
    }
    return batch;
  }

  void open(BatchRow batch, int size) {
    batch.size = size;
    state.header.promised += batch.missing();
    save(batch);
  }

  /** Counts a change of the status; {@code before} is null for a new job. */
  void count(JobRow job, @Nullable Status before) {
    BatchRow batch = before == null || before.isFinal() || job.status.isFinal() ? of(job) : null;
    if (batch == null || !batch.counts(job.subject.index())) {
      return;
    } else if (before == null) {
      state.header.promised -= Math.min(1, batch.missing());
      batch.arrived++;
      batch.extent = Math.max(batch.extent, job.subject.index() + 1);
    } else {
      batch.count(before, -1);
    }
    batch.count(job.status, 1);
    if (batch.unswept > 0 && job.status.isFinal() && BatchSweep.cancels(state, job)) {
      batch.unswept--;
    }
    save(batch);
  }

  /** Counts all unfinished jobs as cancelled, and has them swept. */
  void cancel(BatchRow batch) {
    new BatchSweep(batch.id, batch.number, state.stamp(), 0).save(state);
    batch.unswept = batch.size - batch.succeeded - batch.failed - batch.cancelled;
    save(batch);
  }

  /** The retention waits for the sweep, which an expiry would end while jobs can still run. */
  void save(BatchRow batch) {
    boolean done = batch.view().isDone();
    if (done && batch.unswept == 0 && batch.retainedFrom == 0) {
      batch.retainedFrom = state.now + (batch.failed > 0 ? JobTable.FAILURE_RETENTION : 0);
      state.rows.put(endOf(batch), new Output().text(batch.id).toBytes());
      state.expiresBy(batch.retainedFrom + state.retention);
    } else if (!done && batch.retainedFrom != 0) {
      state.rows.delete(endOf(batch));
      batch.retainedFrom = 0;
    }
    if (done) {
      batch.callbacks = callbacks.fire(batch.callbacks);
      state.watches.ended(Subject.batch(batch.id));
    }
    state.rows.put(Keys.BATCH + batch.id, batch.encode());
  }

  private static String endOf(BatchRow batch) {
    return Keys.of(Keys.BATCH_END, batch.retainedFrom, batch.number);
  }

  void expireDue() {
    state.handleDue(
        Keys.BATCH_END,
        Keys.endOf(Keys.BATCH_END),
        key -> Keys.numberAt(key, 1) + state.retention,
        row -> {
          state.rows.delete(row.key());
          expire(new Input(row.value()).text());
        },
        state::expiresBy);
  }

  /** Its id is free at once, because its jobs are found by its number. */
  private void expire(String id) {
    BatchRow batch = stored(id);
    if (batch != null && hasExpired(batch)) {
      state.rows.delete(Keys.BATCH + id);
      state.rows.delete(endOf(batch));
      new BatchSweep(id, batch.number, 0, 0).save(state);
    }
  }
}
