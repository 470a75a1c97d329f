package io.supervised.job;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.job.Protocol.Command;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.Micros;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a job, which works on any node and does not wait for a running attempt. Thread-safe.
 *
 * <p>It is a supported value, like a reference to a child: it can be an argument, a result, a kept field or a part of an
 * input. Two references are equal if they have the same queue and id. On a node that lacks the handler, each method that
 * reaches the job throws {@link IllegalStateException}.
 *
 * <p>A job is retained for the {@link JobQueue#retention} after its end, and a failed one for 30 days more. Its id can then be used again.
 *
 * <p>In a JTA transaction, a unit of work or the call of an entity, {@link #cancel}, {@link #retry}, {@link #startAt} and {@link #whenEnded}
 * commit as a {@linkplain WorkQueue#submit submission} does. A unit does not check at its commit whether a job that it has read
 * has changed.
 *
 * <p>As a value, it stores only its queue and its id, and needs no entry in the allow list.
 *
 * @param <R> the result
 */
public final class Job<R extends @Nullable Object> {

  /** Looked up at each use, so that a state with this value also loads on a node that lacks the handler. */
  private final transient Supplier<QueueAccess> access;

  private final String queue;
  private final Subject subject;

  Job(QueueAccess queue, Subject subject) {
    this(() -> queue, queue.name(), subject);
  }

  Job(Supplier<QueueAccess> access, String queue, Subject subject) {
    this.access = access;
    this.queue = queue;
    this.subject = subject;
  }

  private QueueAccess queue() {
    return access.get();
  }

  Subject subject() {
    return subject;
  }

  /** {@return the id of the job} That of a job in a batch is the id of the batch, {@code #} and its index, and only {@link Batch#job} finds it. */
  public String id() {
    return subject.label();
  }

  /**
   * {@return the committed status}
   *
   * @throws JobNotActiveException if the job does not exist
   */
  public JobStatus status() {
    Answer view = queue().reader().look(subject).orElseThrow(() -> Messages.unknown(this));
    return JobStatus.of(((Answer.JobView) view).status());
  }

  /** {@return the condition of the job, with the progress of a running attempt; empty if the job does not exist} */
  public Optional<JobInfo> info() {
    queue().reader().begin();
    return queue().reader().infoOf(subject);
  }

  /**
   * Publishes the {@linkplain #info condition} of the job and its changes, as for {@code EventStreams.send}. Each subscription
   * reads it twice a second while it has demand, so it skips brief states, and continues through outages. It completes after the
   * condition with which the job has ended. It fails with a {@link NoSuchChildException} if the job does not exist, and with a
   * {@link io.supervised.NotExecutedException} if this node stops. The subscriber runs on supervisor threads, and may block.
   *
   * @return a publisher for any number of independent subscribers. This call checks the roles for all of them.
   */
  public Flow.Publisher<JobInfo> watch() {
    QueueReader checked = queue().reader();
    checked.begin();
    return subscriber -> new JobWatch(checked, subject, subscriber).start();
  }

  /**
   * {@return the last ten attempts that have failed or lost their node, and then the one that has succeeded} The oldest comes first.
   * They include those before a {@link #retry}.
   *
   * @throws JobNotActiveException if the job does not exist
   */
  public List<AttemptRecord> attempts() {
    return ((Answer.Attempts) queue().reader().read(new Request.ReadAttempts(subject)))
        .attempts().stream()
            .map(each -> new AttemptRecord(
                Micros.toInstant(each.ended()),
                each.node(),
                Optional.ofNullable(each.failure()),
                Optional.ofNullable(each.trace())))
            .toList();
  }

  /**
   * Waits for the end of the job without a thread.
   *
   * @param timeout positive; it ends only the wait
   * @return a stage with a copy of the result. It fails with a {@link JobFailure} if the job has failed or was cancelled,
   *     with a {@link NoSuchChildException} if it does not exist, or as {@link Child#await} does.
   */
  public CompletionStage<R> result(Duration timeout) {
    return queue().reader().<R>await(subject, timeout, last -> resultIn((Answer.JobView) last));
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // the handler has returned it
  R resultIn(Answer.JobView job) {
    if (!job.status().isFinal()) {
      throw Messages.notDone(this);
    } else if (job.status() != Status.SUCCEEDED) {
      throw Messages.noResult(this, JobStatus.of(job.status()), job.failure());
    }
    return (R) queue().reader().resultOf(job);
  }

  /**
   * Cancels the job, unless it has ended. A running attempt is interrupted shortly afterwards, and its result is discarded.
   *
   * @throws JobNotActiveException if the job does not exist. From an entity outside a unit, that has no effect instead.
   */
  public void cancel() {
    queue().send(subject, Command.CANCEL);
  }

  /**
   * Lets a failed or cancelled job wait again, with all its attempts. It keeps a start time that has not come. It has no
   * effect on any other job.
   *
   * <p>It clears the last failure and any backoff, but not the {@linkplain #attempts history}. An expired job gets its time
   * to start again.
   *
   * @throws JobNotActiveException as for {@link #cancel}
   */
  public void retry() {
    queue().send(subject, Command.RETRY);
  }

  /**
   * Moves the start of a job that is scheduled or waits. It has no effect on a job that runs or has ended.
   *
   * <p>A job that a node has got ahead of time, because its handler is fast, counts as running.
   *
   * @param start at most 100 years ahead. A past time ends a delay or a backoff.
   * @throws IllegalArgumentException if it is further ahead
   * @throws JobNotActiveException as for {@link #cancel}
   */
  public void startAt(Instant start) {
    Protocol.Move move = new Protocol.Move(WorkQueue.checkedStart(start));
    queue().send(subject, move);
  }

  /**
   * Has a callback sent once, when the job has ended in any way, or at once if it has. A workflow gets one from
   * {@code Steps.callback}. It runs with the user, the trace and the propagated values of this call, however the job ends.
   *
   * <p>The callback is a reliable message, whose receiver checks the roles of that user. If it cannot be delivered, it is
   * parked at the owner of the queue, {@code supervised-queue/NAME}. A receiver with {@link io.supervised.Creates} methods
   * is created only by a callback that goes to such a method. Callbacks are equal regardless of their users.
   *
   * @param callback ignored if an equal one waits. It is dropped if its receiver has been deleted or has expired since this
   *     call, unless it goes to a {@link io.supervised.Creates} method. It creates an entity that does not exist yet.
   * @throws JobNotActiveException if the job does not exist. From an entity outside a unit, the request is parked at
   *     an inbox of the queue instead.
   */
  public void whenEnded(Callback callback) {
    queue().send(subject, callback);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Job<?> job && queue.equals(job.queue) && subject.equals(job.subject);
  }

  @Override
  public int hashCode() {
    return Objects.hash(queue, subject);
  }

  @Override
  public String toString() {
    return JobIds.describe(queue, subject);
  }

  /** Stores a job as its queue and id. The module deploys it, so only {@code BackupCheck.adapting} needs an instance. */
  @ApplicationScoped
  @SuppressWarnings("rawtypes") // a bean type cannot have a wildcard
  public static class Adapter implements ValueAdapter<Job, String> {

    @Inject
    Jobs jobs;

    /** Creates an adapter. Outside a container, its jobs cannot be reached. */
    public Adapter() {}

    @Override
    public String toStored(Job job) {
      return JobIds.nameOf(job.queue, job.subject);
    }

    @Override
    public Job fromStored(String stored) {
      String queue = JobIds.queueOf(stored);
      return new Job<>(() -> jobs.named(queue), queue, JobIds.jobNamed(stored));
    }
  }
}
