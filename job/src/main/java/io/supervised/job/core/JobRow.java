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

  /** The name of the node of its last attempt. */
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

  /** The stamp of the submission that has replaced an earlier job of its number; 0 if it is the first. */
  long replaced;

  /** For how long it may wait for its first start; 0 without a limit, and once it has started. */
  long lifetime;

  /** Whether it joins the {@linkplain Chains chain} of its key. */
  boolean chained;

  /** Its place in that chain; 0 while it is in none. */
  long link;

  /** Whether it is not the first of that chain. */
  boolean behind;

  /** That of its last failure; 0 without one. */
  long cause;

  boolean hasHistory;

  /** 0 unless it has failed for good, and its handler has yet to learn that. It then numbers the next such call. */
  int announcement;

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
        .number(replaced)
        .number(lifetime)
        .flag(chained)
        .number(link)
        .flag(behind)
        .number(cause)
        .flag(hasHistory)
        .number(announcement)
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
    job.replaced = in.number();
    job.lifetime = in.number();
    job.chained = in.flag();
    job.link = in.number();
    job.behind = in.flag();
    job.cause = in.number();
    job.hasHistory = in.flag();
    job.announcement = in.integer();
    return job;
  }

  /** The job must not have the status {@code FAILED}, whose index has its cause. */
  void note(Failure last) {
    failure = last.text();
    cause = last.cause();
  }

  boolean isRetryable() {
    return (status == Status.FAILED || status == Status.CANCELLED) && !withdrawn;
  }
}
