package io.supervised.job;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.OverloadedException;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Opening;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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
 * <p>A batch and all its jobs are retained for 24 hours after the last one has ended, and for 30 days more if one has failed.
 * The jobs start in no particular order. In a JTA transaction, a unit of work or the call of an entity, its commands commit as a {@linkplain WorkQueue#submit submission} does.
 *
 * @param <I> the input of a job
 * @param <R> its result
 */
public final class Batch<I extends @Nullable Object, R extends @Nullable Object> {

  /** The maximum number of jobs in a batch. */
  public static final int MAX_SIZE = 100_000;

  /** Looked up at each use, so that a state with this value also loads on a node that lacks the handler. */
  private final transient Supplier<QueueAccess> access;

  private final String entityId;
  private final Placement placement;

  Batch(QueueAccess queue, String entityId, Placement placement) {
    this(() -> queue, entityId, placement);
  }

  private Batch(Supplier<QueueAccess> access, String entityId, Placement placement) {
    this.access = access;
    this.entityId = entityId;
    this.placement = placement;
  }

  private QueueAccess queue() {
    return access.get();
  }

  /**
   * Submits one job for each input, unless it exists. A unit of work can submit up to 999, and the call of an entity as many
   * as its outbox holds. These and a JTA transaction submit all or none. Anywhere else, a failure can leave a part submitted. Repeat the call then, or
   * {@link #cancel} the batch.
   *
   * @param inputs at most {@value #MAX_SIZE}, each as for {@link WorkQueue#submit}; none is submitted if one is refused
   * @return this batch
   * @throws IllegalArgumentException if they are too many, or the batch exists with another number of jobs
   * @throws OverloadedException if they would exceed the {@link JobQueue#capacity}
   */
  public Batch<I, R> submit(List<? extends I> inputs) {
    queue().checkRoles();
    int size = inputs.size();
    if (size > MAX_SIZE) {
      throw Messages.batchTooLarge(this, size);
    }
    Optional<BatchProgress> known = read();
    if (known.isPresent() && known.get().total() != size) {
      throw Messages.otherBatchSize(toString(), known.get().total(), size);
    }
    Map<String, Submission> jobs = new LinkedHashMap<>();
    for (I input : inputs) {
      jobs.put(
          JobIds.inBatch(entityId, jobs.size()), new Submission(queue().encode(input), placement));
    }
    if (known.isEmpty()) {
      queue().checkAdmission(size);
    }
    queue().send(this, entity(), new Opening(size), batch -> batch.open(new Opening(size)));
    queue().create(jobs);
    return this;
  }

  String entityId() {
    return entityId;
  }

  private Child<BatchEntity> entity() {
    return queue().supervisor().entities(BatchEntity.class).child(entityId);
  }

  private Optional<BatchProgress> read() {
    return queue().readBatch(entityId).map(committed -> committed.tally().progress());
  }

  /**
   * {@return the committed numbers of jobs}
   *
   * @throws JobNotActiveException if the batch does not exist
   */
  public BatchProgress progress() {
    queue().checkRoles();
    return read().orElseThrow(() -> Messages.unknown(this));
  }

  /**
   * Waits without a thread until all jobs have ended, in any way.
   *
   * @param timeout positive; it ends only the wait
   * @return a stage with the final numbers. It fails with a {@link NoSuchChildException} if the batch does not exist, or as
   *     {@link Child#await} does.
   */
  @SuppressWarnings("NullAway") // the condition excludes null
  public CompletionStage<BatchProgress> whenDone(Duration timeout) {
    return queue()
        .await(
            this,
            () ->
                entity().<BatchProgress>await(batch -> batch.outcome(), Objects::nonNull, timeout),
            Function.identity());
  }

  /**
   * {@return copies of the results, in the order of the inputs} It calls each job in turn.
   *
   * @throws JobFailure for the first job that has failed or was cancelled
   * @throws IllegalStateException if a job has not ended
   * @throws JobNotActiveException if the batch or one of its jobs does not exist
   */
  public List<R> results() {
    List<R> results = new ArrayList<>();
    for (int size = progress().total(); results.size() < size; ) {
      results.add(job(results.size()).result());
    }
    return results;
  }

  /**
   * {@return a reference to one job, without any remote call}
   *
   * @param index the position of its input, from 0
   */
  public Job<R> job(int index) {
    return new Job<>(access, JobIds.inBatch(entityId, index));
  }

  /**
   * Cancels all jobs that have not ended, including those that a failed submission has left out. It returns once the request
   * is replicated, so a job can still start meanwhile.
   *
   * @throws JobNotActiveException as for {@link Job#cancel}
   */
  public void cancel() {
    queue().send(this, entity(), Command.CANCEL, BatchEntity::cancel);
  }

  /**
   * As {@link Job#whenEnded}, for the end of all jobs.
   *
   * @param callback as for {@link Job#whenEnded}
   */
  public void whenEnded(Callback callback) {
    queue().send(this, entity(), callback, batch -> batch.listen(callback));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Batch<?, ?> batch && entityId.equals(batch.entityId);
  }

  @Override
  public int hashCode() {
    return entityId.hashCode();
  }

  @Override
  public String toString() {
    return "batch '" + JobIds.idIn(entityId) + "' of the queue '" + JobIds.queueOf(entityId) + "'";
  }

  /** As {@link Job.Adapter}, for a batch. */
  @ApplicationScoped
  @SuppressWarnings("rawtypes") // a bean type cannot have a wildcard
  public static class Adapter implements ValueAdapter<Batch, Adapter.Stored> {

    /** <b>Internal:</b> the stored format of a batch. */
    public static final class Stored {
      private final String batch;
      private final Placement placement;

      private Stored(String batch, Placement placement) {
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
      return new Stored(batch.entityId, batch.placement);
    }

    @Override
    public Batch fromStored(Stored stored) {
      String queue = JobIds.queueOf(stored.batch);
      return new Batch<>(() -> jobs.named(queue), stored.batch, stored.placement);
    }
  }
}
