package io.supervised.job.core;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

/** One job, without its input. A change counts once {@link JobTable} has saved it. */
final class JobRow {

  final long number;
  final Subject subject;

  /** The number of its batch; 0 without one. */
  final long batch;

  /** Never {@link Status#RUNNING}. */
  Status status = Status.WAITING;

  /** When it has got the status; for a scheduled job, when it is due. It orders a lane. */
  long since;

  int priority;
  String key = Request.Place.NO_KEY;

  /** The time before which it must not start, even after a retry; 0 without one. */
  long start;

  /** Whether it lacks its input, because it was cancelled before its submission or a page is lost. */
  boolean withdrawn;

  int failedAttempts;

  /** The attempts in a row that have vanished with their nodes. */
  int losses;

  /** The longest time for which one of those may have run. */
  long probation;

  /** The stamp of its last retry, which an earlier cancellation of its batch must not undo. */
  long revived;

  /** The name of the node of its last failed attempt. */
  @Nullable
  String node;

  @Nullable
  String failure;

  @Nullable
  Value result;

  /** Null unless it has one of the earlier format. */
  @Nullable
  String idempotencyKey;

  /** The number of its list; 0 if none waits. */
  long callbacks;

  JobRow(long number, Subject subject, long batch) {
    this.number = number;
    this.subject = subject;
    this.batch = batch;
  }

  byte[] encode() {
    return new Fields.Writer()
        .text(subject.id())
        .number(subject.index() + 1)
        .number(batch)
        .number(status.code)
        .number(since ^ number) // small if they are close
        .number(priority)
        .text(key.equals(Request.Place.NO_KEY) ? null : key)
        .number(start)
        .flag(withdrawn)
        .number(failedAttempts)
        .number(losses)
        .number(probation)
        .number(revived)
        .text(node)
        .text(failure)
        .bytes(result == null ? null : result.encode())
        .text(idempotencyKey)
        .number(callbacks)
        .toBytes();
  }

  static JobRow decode(long number, byte[] row) {
    Fields.Reader in = new Fields.Reader(row);
    JobRow job =
        new JobRow(number, new Subject(requireNonNull(in.text()), in.integer() - 1), in.number());
    job.status = Status.ALL.get(in.integer());
    job.since = in.number() ^ number;
    job.priority = in.integer();
    job.key = requireNonNullElse(in.text(), Request.Place.NO_KEY);
    job.start = in.number();
    job.withdrawn = in.flag();
    job.failedAttempts = in.integer();
    job.losses = in.integer();
    job.probation = in.number();
    job.revived = in.number();
    job.node = in.text();
    job.failure = in.text();
    byte[] result = in.bytes();
    job.result = result == null ? null : Value.decode(result);
    job.idempotencyKey = in.text();
    job.callbacks = in.number();
    return job;
  }

  boolean isRetryable() {
    return (status == Status.FAILED || status == Status.CANCELLED) && !withdrawn;
  }
}
