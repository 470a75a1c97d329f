package io.supervised.job.core;

/** The counts of one batch. A change counts once {@link BatchTable} has saved it. */
final class BatchRow {

  static final int UNOPENED = -1;

  final String id;
  final long number;

  /** Its first jobs can arrive before it is opened. */
  int size = UNOPENED;

  /** How many of its jobs exist, and one more than their greatest index. */
  int arrived;

  int extent;
  int succeeded;
  int failed;
  int cancelled;

  /** The further jobs that count as cancelled, but that the {@link BatchSweep} has not reached. */
  int unswept;

  /** From when its retention counts; 0 until it is done. */
  long retainedFrom;

  /** The number of its list; 0 if none waits. */
  long callbacks;

  BatchRow(String id, long number) {
    this.id = id;
    this.number = number;
  }

  /** A job that a transaction has committed for a batch of another size runs, but does not count. */
  boolean counts(int index) {
    return size == UNOPENED || index < size;
  }

  void count(Status status, int change) {
    switch (status) {
      case SUCCEEDED -> succeeded += change;
      case FAILED -> failed += change;
      case CANCELLED -> cancelled += change;
      case SCHEDULED, WAITING, RUNNING -> {}
    }
  }

  int missing() {
    return size == UNOPENED ? 0 : size - arrived;
  }

  Answer.BatchView view() {
    return new Answer.BatchView(size, succeeded, failed, cancelled + unswept);
  }

  byte[] encode() {
    return new Fields.Writer()
        .number(number)
        .number(size + 1)
        .number(arrived)
        .number(extent)
        .number(succeeded)
        .number(failed)
        .number(cancelled)
        .number(retainedFrom)
        .number(callbacks)
        .number(unswept)
        .toBytes();
  }

  static BatchRow decode(String id, byte[] row) {
    Fields.Reader in = new Fields.Reader(row);
    BatchRow batch = new BatchRow(id, in.number());
    batch.size = in.integer() - 1;
    batch.arrived = in.integer();
    batch.extent = in.integer();
    batch.succeeded = in.integer();
    batch.failed = in.integer();
    batch.cancelled = in.integer();
    batch.retainedFrom = in.number();
    batch.callbacks = in.number();
    batch.unswept = in.integer();
    return batch;
  }
}
