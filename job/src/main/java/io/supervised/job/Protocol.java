package io.supervised.job;

import io.supervised.ClusterNode;
import io.supervised.Secret;
import io.supervised.Token;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values that jobs, batches, queues and workers exchange. Their names and components are wire and stored formats. */
@SuppressWarnings("ArrayRecordComponent") // the records with encoded values are never compared
final class Protocol {

  private Protocol() {}

  /**
   * Where a job joins its queue.
   *
   * @param key the digest of the application's key, or {@link Turn#NO_KEY}
   * @param start null to start after the delay
   */
  record Placement(
      JobPriority priority, String key, @Nullable Instant start, Duration delay) {
    static final Placement USUAL =
        new Placement(JobPriority.NORMAL, Turn.NO_KEY, null, Duration.ZERO);
  }

  /** Creates a job. An input is null or encoded. */
  record Submission(@Secret byte @Nullable [] input, Placement placement) {}

  /** The requests without a value. */
  enum Command {
    CANCEL,
    RETRY
  }

  /** Cancels a job, even before its submission. */
  record Withdrawal() {}

  /** The reminder of a job or a batch. */
  record Due() {}

  /** Creates a batch. */
  record Opening(int size) {}

  /** Tells a batch that one of its jobs has ended, or waits again. */
  record Change(int index, JobStatus status) {}

  /** The kept fields of a job that are no secret. */
  record JobRecord(
      JobStatus status,
      Instant since,
      int failedAttempts,
      long fence,
      @Nullable String node,
      @Nullable String failure) {}

  /** How a job has ended. */
  record Ending(
      JobStatus status, byte @Nullable [] result, @Nullable String failure) {}

  /** What a worker needs for an attempt. */
  record Assignment(
      byte @Nullable [] input, List<String> context, String idempotencyKey, int attempt) {}

  /** How an attempt has ended. */
  enum AttemptResult {
    SUCCEEDED,
    /** It has used up an attempt, and another follows. */
    RETRIED,
    FAILED,
    /** Its node has stopped, so the job waits in its old place. */
    STOPPED,
    /** The node cannot read the input, so the job waits for another release. */
    POSTPONED,
    /** The job was cancelled or has another attempt. */
    ABANDONED
  }

  /**
   * The report of an attempt to its job.
   *
   * @param delay until the next attempt
   */
  record Verdict(
      AttemptResult result,
      byte @Nullable [] value,
      @Nullable String failure,
      Duration delay) {}

  /** A job that can start, with the text of its {@link Turn}. */
  record Candidate(String turn, String job) {}

  /** The right of one worker to run a job. */
  record Permit(long fence, Candidate candidate) {}

  /** At most this many starts within any period of so many microseconds. */
  record StartRate(int starts, long period) {}

  /** The limits of a queue in the release of one worker. */
  record Limits(
      int concurrency, int perNode, int perKey, @Nullable StartRate rate) {}

  /**
   * All that a worker has to tell a queue. It replaces the worker's earlier reports, so it can be lost or repeated.
   *
   * @param token of the worker's activation, within which the sequence increases
   * @param limits null if the worker takes no jobs of this queue
   * @param held its permits. The queue takes back any other that it has granted, and offers that job again.
   * @param done the jobs whose permits have ended, and which no longer wait in that turn
   * @param offers the jobs on its node that have begun to wait
   * @param incomplete whether it may have dropped offers
   */
  record Report(
      ClusterNode node,
      Token token,
      long sequence,
      @Nullable Limits limits,
      List<Permit> held,
      List<Candidate> done,
      List<Candidate> offers,
      boolean incomplete) {}
}
