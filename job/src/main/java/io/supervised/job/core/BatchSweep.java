package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.rows.Rows;
import org.jspecify.annotations.Nullable;

/**
 * The cancellation or deletion of all jobs of a batch, which takes many turns.
 *
 * @param cancelledAt the stamp of the cancellation; 0 for a deletion
 * @param next the index of the first job that it has not passed
 */
record BatchSweep(String id, long batch, long cancelledAt, int next) {

  static BatchSweep decode(Rows.Row row) {
    Fields.Reader in = new Fields.Reader(row.value());
    return new BatchSweep(
        requireNonNull(in.text()), Keys.lastNumberIn(row.key()), in.number(), in.integer());
  }

  /** Null unless that batch is being swept. */
  static @Nullable BatchSweep of(QueueState state, long batch) {
    String key = Keys.of(Keys.SWEEP, batch);
    byte[] row = batch == 0 ? null : state.rows.get(key);
    return row == null ? null : decode(new Rows.Row(key, row));
  }

  /** Whether a job that has not ended is as good as cancelled. */
  static boolean cancels(QueueState state, JobRow job) {
    BatchSweep sweep = of(state, job.batch);
    return sweep != null && sweep.cancels(job);
  }

  boolean cancels(JobRow job) {
    return job.revived < cancelledAt;
  }

  BatchSweep continuingAt(int index) {
    return new BatchSweep(id, batch, cancelledAt, index);
  }

  void save(QueueState state) {
    state.rows.put(
        Keys.of(Keys.SWEEP, batch),
        new Fields.Writer().text(id).number(cancelledAt).number(next).toBytes());
    state.dueBy(state.now);
  }

  void end(QueueState state) {
    state.rows.delete(Keys.of(Keys.SWEEP, batch));
  }
}
