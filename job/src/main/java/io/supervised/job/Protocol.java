package io.supervised.job;

import io.supervised.Secret;
import io.supervised.job.core.Request;
import io.supervised.job.owner.Micros;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The messages that wait in outboxes, and the values in the states of the earlier format. Their names and components are stored. */
@SuppressWarnings("ArrayRecordComponent") // the records with encoded values are never compared
final class Protocol {

  private Protocol() {}

  /**
   * Where a job joins its queue.
   *
   * @param key the digest of the application's key, or {@code NO_KEY}
   * @param start null to start after the delay
   */
  record Placement(
      JobPriority priority, String key, @Nullable Instant start, Duration delay) {

    static final Placement USUAL =
        new Placement(JobPriority.NORMAL, Request.Place.NO_KEY, null, Duration.ZERO);

    /** From the highest. */
    static final List<JobPriority> PRIORITIES = List.of(JobPriority.values());

    /** A digest has a fixed length, and keeps the names of tenants out of the store. */
    static String digestOf(String key) {
      return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
    }

    boolean isDelayed() {
      return start == null ? delay.isPositive() : start.isAfter(Instant.now());
    }

    Request.Place toPlace() {
      long time = start == null ? 0 : timeOf(start);
      return new Request.Place(PRIORITIES.indexOf(priority), key, time, Micros.of(delay));
    }
  }

  /** Never 0, which stands for no time. */
  static long timeOf(Instant start) {
    return start.isAfter(Instant.EPOCH) ? Math.max(1, Micros.of(start)) : 1;
  }

  /** Creates a job. An input is null or encoded. */
  record Submission(@Secret byte @Nullable [] input, Placement placement) {}

  /**
   * The further options of a submission.
   *
   * @param lifetime null if the job never expires
   * @param chained whether it keeps its place among the jobs of its key
   * @param reported whether a caller needs the exact answer
   */
  record Terms(
      Request.Existing existing, @Nullable Duration lifetime, boolean chained, boolean reported) {

    static final Terms PLAIN = new Terms(Request.Existing.KEEP, null, false, false);

    /** Whether a repetition must be recognized by its id. */
    boolean needsId() {
      return reported || existing != Request.Existing.KEEP;
    }

    Request.Terms toCore(String id) {
      return new Request.Terms(
          existing, lifetime == null ? 0 : Micros.of(lifetime), chained, needsId() ? id : "");
    }
  }

  /** The messages that no entity of the earlier format takes. */
  sealed interface ForOwner {}

  /** Creates a job whose terms are not plain. */
  record SubmissionOnTerms(Submission submission, Terms terms) implements ForOwner {}

  /** Gives a job another start. */
  record Move(Instant start) implements ForOwner {}

  /** The requests without a value. */
  enum Command {
    CANCEL,
    RETRY
  }

  /** Cancels a job, even before its submission. */
  record Withdrawal() {}

  /** Creates a batch. */
  record Opening(int size) {}

  /** A reminder. */
  record Due() {}

  /**
   * One of these messages or a callback, encoded.
   *
   * @param subject as {@link JobIds#subjectOf} returns it
   */
  record Letter(String subject, String id, @Secret byte[] message) {}

  /** Requests of one caller to one queue, on their way through a {@link QueueInbox}. */
  record Mail(List<Letter> letters, @Secret List<String> context) {
    int size() {
      return letters.stream().mapToInt(letter -> 200 + letter.message().length).sum();
    }
  }

  /** A mail with a callback for a job or a batch that did not exist when it arrived. */
  record EarlyCallback(Mail mail) {}

  // ---- the earlier format

  /** Tells a batch that one of its jobs has ended, or waits again. */
  record Change(int index, JobStatus status) {}

  /** How a job has ended. */
  record Ending(
      JobStatus status, byte @Nullable [] result, @Nullable String failure) {}

  record Candidate(String turn, String job) {}

  record Permit(long fence, Candidate candidate) {}

  record StartRate(int starts, long period) {}

  record Limits(
      int concurrency, int perNode, int perKey, @Nullable StartRate rate) {}
}
