package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.rows.Rows;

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

  /** Whether a job that has not ended is as good as cancelled. */
  static boolean cancels(QueueState state, JobRow job) {
    String key = Keys.of(Keys.SWEEP, job.batch);
    byte[] row = job.batch == 0 ? null : state.rows.get(key);
    return row != null && decode(new Rows.Row(key, row)).cancels(job);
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
