package io.supervised.job;

import static java.util.Objects.requireNonNull;

import io.supervised.Callback;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Deadline;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Due;
import io.supervised.job.Protocol.Ending;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.Withdrawal;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.job.core.Value;
import io.supervised.job.owner.Micros;
import io.supervised.job.owner.Payload;
import io.supervised.spi.Relay;
import io.supervised.spi.Superseded;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> one job in the earlier format, until the owner of its queue has adopted it. It passes on the messages that were
 * sent to it. The names of its kept fields and the signatures of its methods are stored and wire formats.
 */
@Relay
@Superseded(level = Migration.LEVEL)
@SupervisedEntity(name = "supervised-job", passivateAfter = "10s", expireAfter = "1d")
@SuppressWarnings({"UnusedVariable", "FieldCanBeFinal"
}) // a state must lose no field while an earlier release can still read it
public class JobEntity {

  /** A batch has learned of the end of its job within this time, and does not expire before. */
  private static final Duration BATCH_KNOWS_END = Duration.ofHours(12);

  /** The kept fields that are no secret. */
  record Committed(
      @Nullable JobStatus status,
      Instant since,
      JobPriority priority,
      int failedAttempts,
      long fence,
      @Nullable String node,
      @Nullable String failure) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  Gateways gateways;

  /** Null if the entity exists only for its messages. */
  @Keep
  private @Nullable JobStatus status;

  @Keep
  private Instant since = Instant.EPOCH;

  /** See {@link JobIndex.Listed}. */
  @Keep
  @Indexed
  private String listing = "";

  /** The place of a job that waits or runs, which ends with a time as {@link #listing} does. */
  @Keep
  @Indexed
  private @Nullable String turn;

  @Keep
  private JobPriority priority = JobPriority.NORMAL;

  @Keep
  private String key = Request.Place.NO_KEY;

  /** Empty if the job was cancelled before its submission. */
  @Keep
  private String idempotencyKey = "";

  @Keep
  @Secret
  private byte @Nullable [] input;

  @Keep
  @Secret
  private byte @Nullable [] result;

  @Keep
  @Secret
  private List<String> context = List.of();

  @Keep
  private int failedAttempts;

  @Keep
  private int losses;

  @Keep
  private long fence;

  @Keep
  private @Nullable String node;

  @Keep
  private @Nullable String failure;

  /** See {@link Callbacks}. The bound allows that class in a state. */
  @Keep
  @Secret
  private List<? super Callbacks.Waiting> callbacks = List.of();

  /** For the container. */
  public JobEntity() {}

  /** Gives the job to the owner of its queue, and deletes this entity. The owner ignores a repetition. */
  @Deadline("30s")
  void handOver() {
    Subject job = JobIds.jobNamed(self.id());
    String queue = JobIds.queueOf(self.id());
    Optional<BatchEntity.Committed> batch = job.isInBatch()
        ? supervisor
            .entities(BatchEntity.class)
            .read(JobIds.nameOf(queue, Subject.batch(job.id())), BatchEntity.Committed.class)
        : Optional.empty();
    if (status != null && !(job.isInBatch() && hasOutlived(batch, job.index()))) {
      boolean withdrawn =
          !status.isFinal() && batch.filter(each -> each.cancelling() != null).isPresent();
      List<Request> requests =
          new ArrayList<>(List.of(adoption(job, withdrawn ? JobStatus.CANCELLED : status)));
      requests.addAll(Callbacks.requestsFor(callbacks, job, gateways.postings()));
      var _ = gateways.of(queue).owner().ask(requests);
    }
    status = null;
    supervisor.terminateChild(self.name());
  }

  /** Such a job has expired. A batch with the same id is a new one, whose inputs may differ. */
  private boolean hasOutlived(Optional<BatchEntity.Committed> batch, int index) {
    return requireNonNull(status).isFinal()
        && since.plus(BATCH_KNOWS_END).isBefore(self.now())
        && batch.filter(committed -> committed.tally().hasEnded(index)).isEmpty();
  }

  private Request adoption(Subject job, JobStatus adopted) {
    Value value = adopted == JobStatus.SUCCEEDED
        ? result == null ? null : Value.inline(result)
        : idempotencyKey.isEmpty() ? null : new Payload(input, context).encode();
    boolean awaitsStart = status == JobStatus.SCHEDULED && failedAttempts == 0;
    long time = turn == null ? Micros.of(since) : new JobIndex.Listed(self.id(), turn).time();
    return new Request.Adopt(
        job,
        adopted.toCore(),
        adopted == status ? time : Micros.of(self.now()),
        new Placement(priority, key, awaitsStart ? since : null, Duration.ZERO).toPlace(),
        value,
        idempotencyKey,
        failedAttempts,
        failure,
        fence);
  }

  private void passOn(Object message) {
    gateways.post(self, JobIds.queueOf(self.id()), JobIds.jobNamed(self.id()), message);
    if (status == null) {
      supervisor.terminateChild(self.name());
    }
  }

  @Creates
  @Receive
  void submit(Submission submission) {
    passOn(submission);
  }

  /** The caller has waited for the earlier release, and now asks the owner. */
  void perform(Command command) {
    throw Messages.absent(self.name());
  }

  @Creates
  @Receive
  void receive(Command command) {
    passOn(command);
  }

  @Creates
  @Receive
  void withdraw(Withdrawal withdrawal) {
    passOn(withdrawal);
  }

  @Creates
  @Receive
  void listen(Callback callback) {
    passOn(callback);
  }

  /** The owner starts the job once it has adopted it. The reminder keeps the entity from expiring until then. */
  @Receive
  void due(Due reminder) {
    self.remind("due", Duration.ofDays(1), reminder);
  }

  /** Null until the job has ended. */
  @ReadOnly
  @Nullable
  Ending ending() {
    return status != null && status.isFinal() ? new Ending(status, result, failure) : null;
  }
}
