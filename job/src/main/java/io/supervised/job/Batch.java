package io.supervised.job;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.OverloadedException;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A reference to jobs that are submitted, followed and cancelled together. Thread-safe.
 *
 * <pre>{@code
 * Batch<Photo, String> batch = jobs.of(Resize.class).batch(album.id()).submit(album.photos());
 * batch.whenDone(Duration.ofMinutes(10)).thenRun(() -> publish(batch.results()));
 * }</pre>
 *
 * <p>It is a supported value, as a {@link Job} is. A copy retains the options of its queue, but they do not count for equality.
 *
 * <p>A batch and all its jobs are retained for the {@link JobQueue#retention} after the last one has ended, and for 30 days more if one has failed.
 * The jobs join the queue in the order of their inputs. In a JTA transaction, that needs a key and {@link JobQueue#keepOrder}.
 *
 * <p>In a JTA transaction, a unit of work or the call of an entity, its commands commit as a
 * {@linkplain WorkQueue#submit submission} does.
 *
 * @param <I> the input of a job
 * @param <R> its result
 */
public final class Batch<I extends @Nullable Object, R extends @Nullable Object> {

  /** The maximum number of jobs in a batch. */
  public static final int MAX_SIZE = 100_000;

  /** Looked up at each use, so that a state with this value also loads on a node that lacks the handler. */
  private final transient Supplier<QueueAccess> access;

  private final String queue;
  private final Subject subject;
  private final Placement placement;

  /** Null if its jobs never expire. */
  private final @Nullable Duration lifetime;

  Batch(QueueAccess queue, Subject subject, Placement placement, @Nullable Duration lifetime) {
    this(() -> queue, queue.name(), subject, placement, lifetime);
  }

  private Batch(
      Supplier<QueueAccess> access,
      String queue,
      Subject subject,
      Placement placement,
      @Nullable Duration lifetime) {
    this.access = access;
    this.queue = queue;
    this.subject = subject;
    this.placement = placement;
    this.lifetime = lifetime;
  }

  private QueueAccess queue() {
    return access.get();
  }

  /**
   * Submits one job for each input, unless it exists. A JTA transaction, a unit of work and the call of an entity submit all or
   * none; the latter as many as its outbox holds. Anywhere else, a failure can leave a part submitted. Repeat the call then, or
   * {@link #cancel} the batch. Until then, the missing jobs count towards the capacity.
   *
   * @param inputs at most {@value #MAX_SIZE}, each as for {@link WorkQueue#submit}; none is submitted if one is refused
   * @return this batch
   * @throws IllegalArgumentException if they are too many, or the batch exists with another number of jobs
   * @throws OverloadedException if they would exceed the {@link JobQueue#capacity}
   */
  public Batch<I, R> submit(List<? extends I> inputs) {
    if (inputs.size() > MAX_SIZE) {
      throw Messages.batchTooLarge(this, inputs.size());
    }
    queue()
        .submitBatch(
            subject,
            inputs.stream()
                .map(input -> new Submission(queue().encode(input), placement))
                .toList(),
            new Protocol.Terms(Request.Existing.KEEP, lifetime, false, false));
    return this;
  }

  private static BatchProgress progressIn(Answer view) {
    Answer.BatchView batch = (Answer.BatchView) view;
    return new BatchProgress(batch.size(), batch.succeeded(), batch.failed(), batch.cancelled());
  }

  /**
   * {@return the committed numbers of jobs} They change in the same commit as the jobs.
   *
   * @throws JobNotActiveException if the batch does not exist
   */
  public BatchProgress progress() {
    return progressIn(queue().reader().look(subject).orElseThrow(() -> Messages.unknown(this)));
  }

  /**
   * Waits without a thread until all jobs have ended, in any way.
   *
   * @param timeout positive; it ends only the wait
   * @return a stage with the final numbers. It fails with a {@link NoSuchChildException} if the batch does not exist, or as
   *     {@link Child#await} does.
   */
  public CompletionStage<BatchProgress> whenDone(Duration timeout) {
    return queue().reader().await(subject, timeout, Batch::progressIn);
  }

  /**
   * {@return copies of the results, in the order of the inputs}
   *
   * @throws JobFailure for the first job that has failed or was cancelled
   * @throws IllegalStateException if a job has not ended
   * @throws JobNotActiveException if the batch or one of its jobs does not exist
   */
  public List<R> results() {
    List<R> results = new ArrayList<>();
    for (int size = progress().total(); results.size() < size; ) {
      Answer.JobViews next = (Answer.JobViews)
          queue().reader().query(new Request.LookFrom(new Subject(subject.id(), results.size())));
      if (next.jobs().isEmpty()) {
        throw Messages.unknown(job(results.size()));
      }
      next.jobs().stream()
          .limit(size - results.size())
          .forEach(each -> results.add(job(each.job().index()).resultIn(each)));
    }
    return results;
  }

  /**
   * {@return a reference to one job, without any remote call}
   *
   * @param index the position of its input, from 0
   * @throws IndexOutOfBoundsException if no batch has such a position
   */
  public Job<R> job(int index) {
    return new Job<>(access, queue, new Subject(subject.id(), Objects.checkIndex(index, MAX_SIZE)));
  }

  /**
   * Cancels all jobs that have not ended, including those that a failed submission has left out. Once it has returned, the
   * batch is done, and none of its jobs starts. The counts and lists of the queue, and the callbacks of single jobs, follow at
   * about 10,000 jobs per second. The retention of the batch begins after that.
   *
   * @throws JobNotActiveException as for {@link Job#cancel}
   */
  public void cancel() {
    queue().send(subject, Command.CANCEL);
  }

  /**
   * As {@link Job#whenEnded}, for the end of all jobs.
   *
   * @param callback as for {@link Job#whenEnded}
   */
  public void whenEnded(Callback callback) {
    queue().send(subject, callback);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Batch<?, ?> batch
        && queue.equals(batch.queue)
        && subject.equals(batch.subject);
  }

  @Override
  public int hashCode() {
    return Objects.hash(queue, subject);
  }

  @Override
  public String toString() {
    return JobIds.describe(queue, subject);
  }

  /** As {@link Job.Adapter}, for a batch. */
  @ApplicationScoped
  @SuppressWarnings("rawtypes") // a bean type cannot have a wildcard
  public static class Adapter implements ValueAdapter<Batch, Adapter.Stored> {

    /** <b>Internal:</b> the stored format of a batch. */
    public static final class Stored {
      private final String batch;
      private final Placement placement;

      private final @Nullable Duration lifetime;

      private Stored(String batch, Placement placement, @Nullable Duration lifetime) {
        this.lifetime = lifetime;
        this.batch = batch;
        this.placement = placement;
      }
    }

    @Inject
    Jobs jobs;

    /** Creates an adapter. Outside a container, its batches cannot be reached. */
    public Adapter() {}

    @Override
    public Stored toStored(Batch batch) {
      return new Stored(JobIds.nameOf(batch.queue, batch.subject), batch.placement, batch.lifetime);
    }

    @Override
    public Batch fromStored(Stored stored) {
      String queue = JobIds.queueOf(stored.batch);
      return new Batch<>(
          () -> jobs.named(queue),
          queue,
          JobIds.batchNamed(stored.batch),
          stored.placement,
          stored.lifetime);
    }
  }
}
