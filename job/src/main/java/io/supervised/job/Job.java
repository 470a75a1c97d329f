package io.supervised.job;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Command;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.Micros;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a job, which works on any node and does not wait for a running attempt. Thread-safe.
 *
 * <p>It is a supported value, like a reference to a child: it can be an argument, a result, a kept field or a part of an
 * input. Two references are equal if they have the same queue and id. On a node that lacks the handler, each method that
 * reaches the job throws {@link IllegalStateException}.
 *
 * <p>A job is retained for 24 hours after its end, and a failed one for 30 days more. Its id can then be used again.
 *
 * <p>In a JTA transaction, a unit of work or the call of an entity, {@link #cancel}, {@link #retry} and {@link #whenEnded}
 * commit as a {@linkplain WorkQueue#submit submission} does. A unit does not check at its commit whether a job that it has read
 * has changed.
 *
 * @param <R> the result
 */
public final class Job<R extends @Nullable Object> {

  private static final Duration PROGRESS_DEADLINE = Duration.ofSeconds(1);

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
    return JobStatus.of(read().orElseThrow(() -> Messages.unknown(this)).status());
  }

  /** {@return the condition of the job, with the progress of a running attempt; empty if the job does not exist} */
  public Optional<JobInfo> info() {
    return read()
        .map(job -> new JobInfo(
            JobStatus.of(job.status()),
            Micros.toInstant(job.since()),
            job.failedAttempts(),
            Optional.ofNullable(job.node()),
            progressOf(job),
            Optional.ofNullable(job.failure())));
  }

  private Optional<Answer.JobView> read() {
    return queue().look(subject).map(Answer.JobView.class::cast);
  }

  @SuppressWarnings("NullAway") // it does not see that the result of a call may be null
  private OptionalInt progressOf(Answer.JobView job) {
    Supervisor supervisor = queue().supervisor();
    String node = job.node();
    if (node == null || supervisor.isInUnitOfWork()) {
      return OptionalInt.empty(); // a unit may call only entities
    }
    try {
      Integer percent = JobWorker.on(supervisor, node)
          .within(PROGRESS_DEADLINE)
          .call(worker -> worker.progress(queue, job.fence()));
      return percent == null ? OptionalInt.empty() : OptionalInt.of(percent);
    } catch (SupervisedException silent) {
      return OptionalInt.empty();
    }
  }

  /**
   * Waits for the end of the job without a thread.
   *
   * @param timeout positive; it ends only the wait
   * @return a stage with a copy of the result. It fails with a {@link JobFailure} if the job has failed or was cancelled,
   *     with a {@link NoSuchChildException} if it does not exist, or as {@link Child#await} does.
   */
  public CompletionStage<R> result(Duration timeout) {
    return queue().<R>await(subject, timeout, last -> resultIn((Answer.JobView) last));
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // the handler has returned it
  R resultIn(Answer.JobView job) {
    if (!job.status().isFinal()) {
      throw Messages.notDone(this);
    } else if (job.status() != Status.SUCCEEDED) {
      throw Messages.noResult(this, JobStatus.of(job.status()), job.failure());
    }
    return (R) queue().resultOf(job);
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
   * @throws JobNotActiveException as for {@link #cancel}
   */
  public void retry() {
    queue().send(subject, Command.RETRY);
  }

  /**
   * Has a callback sent once, when the job has ended in any way, or at once if it has. A workflow gets one from
   * {@code Steps.callback}. It runs with the user, the trace and the propagated values of this call, however the job ends.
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
