package io.supervised.job;

import static java.util.Objects.requireNonNull;

import io.supervised.CallDeniedException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.SerializationException;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.Terms;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Request.Existing;
import io.supervised.job.core.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue of jobs, with the options for their submission. It is immutable and thread-safe: each option returns a new one.
 *
 * <p>The methods of a queue, its jobs and its batches throw {@link CallDeniedException} if the user of this thread lacks the
 * roles of the handler, and {@link NotExecutedException} or {@link OutcomeUnknownException} as a call does. Each can be repeated,
 * except a submission without an id.
 *
 * @param <I> the input of a job
 * @param <R> its result
 */
public final class WorkQueue<I extends @Nullable Object, R extends @Nullable Object> {

  /** The maximum length of the id of a job or a batch, in Unicode code points. */
  public static final int MAX_ID_LENGTH = 128;

  static final Duration LONGEST_DELAY = ChronoUnit.CENTURIES.getDuration();

  private final QueueAccess queue;
  private final Placement placement;
  private final Terms terms;

  WorkQueue(QueueAccess queue, Placement placement, Terms terms) {
    this.queue = queue;
    this.placement = placement;
    this.terms = terms;
  }

  /**
   * Submits a job, unless one with this id exists, even one that has ended or has another input. {@link #replacing} and
   * {@link #reusingIds} change that.
   *
   * <p>In a JTA transaction, the job exists if, and only after, that transaction commits. The store must be in a data source
   * that joins the transaction.
   *
   * <p>In a unit of work or in the call of an entity, the job commits with that unit or call. A unit returns once the queue
   * has the job, or else after half of its remaining time. If children move meanwhile, it can wait for half of the call
   * deadline again. From an entity outside a unit, the job travels as a reliable message, and so exists shortly after the
   * call. Anywhere else, this method returns once the queue has committed the job.
   *
   * <p>A unit of work finds the jobs that it has submitted itself.
   *
   * @param id 1 to {@value #MAX_ID_LENGTH} characters
   * @param input copied now; may be null
   * @return the new or the existing job
   * @throws IllegalArgumentException if the id is invalid
   * @throws SerializationException if the input is not a supported value, or exceeds about half of
   *     {@code supervised.state.max-size}
   * @throws OverloadedException if the queue has reached its {@link JobQueue#capacity}
   * @throws IllegalStateException if the job cannot commit with the JTA transaction of this thread; see {@link #outsideTransaction}
   */
  public Job<R> submit(String id, I input) {
    Subject job = Subject.job(JobIds.checked(id));
    queue.submit(job, new Submission(queue.encode(input), placement), terms);
    return new Job<>(queue, job);
  }

  /**
   * Submits a job with a new, random id. It commits and fails as {@link #submit(String, Object)} does, but a repetition after an
   * {@link OutcomeUnknownException} can create a second job. Choose the id yourself where that matters.
   *
   * @param input copied now; may be null
   * @return the new job
   */
  public Job<R> submit(I input) {
    return submit(UUID.randomUUID().toString(), input);
  }

  /**
   * Submits a job as {@link #submit(String, Object)} does, and tells what that has done. Of concurrent submissions of a new id,
   * exactly one creates the job. A repetition after an {@link OutcomeUnknownException} can find the job of the first call.
   *
   * @param id 1 to {@value #MAX_ID_LENGTH} characters
   * @param input copied now; may be null
   * @return the committed outcome
   * @throws IllegalStateException in a JTA transaction, a unit of work or the call of an entity, whose outcome is known only
   *     after its commit
   */
  public SubmitOutcome trySubmit(String id, I input) {
    Subject job = Subject.job(JobIds.checked(id));
    return queue.trySubmit(job, new Submission(queue.encode(input), placement), terms);
  }

  /**
   * {@return a copy of the input of a job}
   *
   * @param job of this queue
   * @throws JobNotActiveException if the job does not exist
   * @throws IllegalStateException if it has succeeded, which deletes its input
   * @throws IllegalArgumentException if it belongs to another queue
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // it was submitted for this handler
  public I inputOf(Job<R> job) {
    if (!job.equals(new Job<R>(queue, job.subject()))) {
      throw Messages.otherQueue(job, queue.name());
    }
    return (I) queue.reader().inputOf(job.subject());
  }

  /**
   * {@return a reference to a job, without any remote call} The job need not exist.
   *
   * @param id 1 to {@value #MAX_ID_LENGTH} characters
   * @throws IllegalArgumentException if the id is invalid
   */
  public Job<R> job(String id) {
    return new Job<>(queue, Subject.job(JobIds.checked(id)));
  }

  /**
   * {@return a reference to a batch, without any remote call} Its jobs get the options of this queue.
   *
   * @param id 1 to {@value #MAX_ID_LENGTH} characters, which is unrelated to the ids of jobs
   * @throws IllegalArgumentException if the id is invalid
   * @throws IllegalStateException after {@link #replacing} or {@link #reusingIds}, which apply to single jobs
   */
  public Batch<I, R> batch(String id) {
    if (terms.existing() != Existing.KEEP) {
      throw Messages.batchNotReplaced(id);
    }
    return new Batch<>(queue, Subject.batch(JobIds.checked(id)), placement, terms.lifetime());
  }

  /**
   * {@return this queue with another priority for its submissions} Jobs that a node has got ahead of time, because its
   * handler is fast, can delay one of a higher priority by 100 ms.
   *
   * @param priority not null
   */
  public WorkQueue<I, R> withPriority(JobPriority priority) {
    return with(
        requireNonNull(priority, "priority"),
        placement.key(),
        placement.start(),
        placement.delay());
  }

  /**
   * {@return this queue with a key for its submissions, such as a tenant} The keys of one priority take turns, so the
   * backlog of one does not starve another, and {@link JobQueue#perKey} limits each.
   *
   * @param key any text
   */
  public WorkQueue<I, R> forKey(String key) {
    return with(
        placement.priority(),
        Placement.digestOf(requireNonNull(key, "key")),
        placement.start(),
        placement.delay());
  }

  /**
   * {@return this queue with a time before which its submissions do not start} It replaces a delay.
   *
   * @param start at most 100 years ahead; a past time has no effect
   * @throws IllegalArgumentException if it is further ahead
   */
  public WorkQueue<I, R> startingAt(Instant start) {
    return with(placement.priority(), placement.key(), checkedStart(start), Duration.ZERO);
  }

  static Instant checkedStart(Instant start) {
    if (start.isAfter(Instant.now().plus(LONGEST_DELAY))) {
      throw Messages.startTooLate(start);
    }
    return start;
  }

  /**
   * {@return this queue with a delay between the creation of each job and its start} It replaces a start time.
   *
   * @param delay at most 100 years; zero or less has no effect
   * @throws IllegalArgumentException if it is longer
   */
  public WorkQueue<I, R> after(Duration delay) {
    if (delay.compareTo(LONGEST_DELAY) > 0) {
      throw Messages.startTooLate(delay);
    }
    return with(
        placement.priority(), placement.key(), null, delay.isNegative() ? Duration.ZERO : delay);
  }

  /**
   * {@return this queue with submissions that take the place of any job with their id} With a {@linkplain #after delay}, that
   * debounces a job. The new job has the input and the options of the last submission, all its attempts, and another idempotency
   * key. Callbacks and waits for the old job pass to it. A running attempt is not interrupted, but its outcome is ignored, and the
   * new job starts after it.
   *
   * <p>A submission that you repeat can run twice. This option overrides {@link #reusingIds}.
   */
  public WorkQueue<I, R> replacing() {
    return with(Existing.REPLACE, terms.lifetime());
  }

  /**
   * {@return this queue with submissions that take the place of a job that has ended} An id is then taken only while its job is
   * scheduled, waits or runs. A submission that you repeat can therefore run twice. It overrides {@link #replacing}.
   */
  public WorkQueue<I, R> reusingIds() {
    return with(Existing.REUSE_ENDED, terms.lifetime());
  }

  /**
   * {@return this queue with submissions that are cancelled unless they start in time} The failure of such a job says so. A job
   * expires only before its first attempt.
   *
   * <p>The time also passes while the queue is paused.
   *
   * @param wait 1 ms to 100 years, from the time at which the job is due
   * @throws IllegalArgumentException if it is out of range
   */
  public WorkQueue<I, R> expiringAfter(Duration wait) {
    if (wait.compareTo(Duration.ofMillis(1)) < 0 || wait.compareTo(LONGEST_DELAY) > 0) {
      throw Messages.invalidLifetime(wait);
    }
    return with(terms.existing(), wait);
  }

  /**
   * {@return this queue, for requests that take effect whether or not the JTA transaction of their thread commits} That includes
   * the requests of the jobs and batches that it returns. A job can then start before the transaction's rows are visible.
   */
  public WorkQueue<I, R> outsideTransaction() {
    return new WorkQueue<>(queue.outsideTransaction(), placement, terms);
  }

  private WorkQueue<I, R> with(Existing existing, @Nullable Duration lifetime) {
    return new WorkQueue<>(queue, placement, new Terms(existing, lifetime, false, false));
  }

  private WorkQueue<I, R> with(
      JobPriority priority, String key, @Nullable Instant start, Duration delay) {
    return new WorkQueue<>(queue, new Placement(priority, key, start, delay), terms);
  }

  /**
   * {@return the number of jobs with a status} Its cost does not depend on that number.
   *
   * @param status not null
   */
  public long count(JobStatus status) {
    return ((Answer.Condition) queue.reader().query(new Request.Survey())).count(status.toCore());
  }

  /**
   * {@return the jobs with a status, read one page at a time} The oldest come first, but of ended jobs the latest.
   *
   * @param status not null
   */
  public Stream<Job<R>> jobs(JobStatus status) {
    return queue.reader().jobs(status).map(job -> new Job<R>(queue, job));
  }

  /**
   * Starts no further job until {@link #resume}, also after a restart. Running jobs continue, and submissions are accepted.
   *
   * @throws IllegalStateException in a unit of work, whose rollback would not undo it
   */
  public void pause() {
    queue.pause(true);
  }

  /**
   * Ends a {@link #pause}.
   *
   * @throws IllegalStateException in a unit of work
   */
  public void resume() {
    queue.pause(false);
  }

  @Override
  public String toString() {
    return "queue '" + queue.name() + "'";
  }
}
