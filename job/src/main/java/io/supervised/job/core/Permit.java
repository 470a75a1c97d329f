package io.supervised.job.core;

import static java.util.Objects.requireNonNullElse;

import java.util.function.LongFunction;

/** The right of one worker to run one job. A job has at most one, which lasts until its handler has ended or its node has left. */
final class Permit {

  final long job;
  final long fence;
  final Worker worker;
  final String key;

  /** The number of the job's batch; 0 without one. */
  final long batch;

  /** The period of the rate that it counts towards until its handler begins; 0 from then on, and without a rate. */
  long metered;

  /** Whether the job is suspected of killing nodes, and has not outlasted its probation. */
  boolean onTrial;

  /** When its handler began, or was free to; 0 while a suspect waits for its turn on the node. */
  long begun;

  /** Whether the job was cancelled. */
  boolean revoked;

  /** Whether the job was replaced. The attempt runs to its end, but its verdict is ignored. */
  boolean superseded;

  Permit(long job, long fence, Worker worker, String key, long batch) {
    this.job = job;
    this.fence = fence;
    this.worker = worker;
    this.key = key;
    this.batch = batch;
  }

  /** Whether its verdict decides what becomes of its job. */
  boolean counts() {
    return !revoked && !superseded;
  }

  byte[] encode() {
    return new Fields.Writer()
        .number(fence)
        .number(worker.number)
        .text(key.equals(Request.Place.NO_KEY) ? null : key)
        .number(batch)
        .number(metered)
        .flag(onTrial)
        .number(begun ^ fence)
        .flag(revoked)
        .flag(superseded)
        .toBytes();
  }

  /** The function finds a worker by its number. */
  static Permit decode(long job, byte[] row, LongFunction<Worker> workers) {
    Fields.Reader in = new Fields.Reader(row);
    Permit permit = new Permit(
        job,
        in.number(),
        workers.apply(in.number()),
        requireNonNullElse(in.text(), Request.Place.NO_KEY),
        in.number());
    permit.metered = in.number();
    permit.onTrial = in.flag();
    permit.begun = in.number() ^ permit.fence;
    permit.revoked = in.flag();
    permit.superseded = in.flag();
    return permit;
  }
}
