package io.supervised.job;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.supervised.AfterRestore;
import io.supervised.Callback;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Assignment;
import io.supervised.job.Protocol.Candidate;
import io.supervised.job.Protocol.Change;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Due;
import io.supervised.job.Protocol.Ending;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.Verdict;
import io.supervised.job.Protocol.Withdrawal;
import io.supervised.spi.Operable;
import io.supervised.spi.Relay;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> one job. It runs no handler, so it always answers. The names of its kept fields and the signatures of its
 * methods are stored and wire formats.
 */
@Relay
@SupervisedEntity(name = "supervised-job", passivateAfter = "10s", expireAfter = "1d")
public class JobEntity implements Operable {

  /** The number of attempts in a row that may vanish with their nodes. */
  static final int MAX_LOSSES = 5;

  /** The only reminder. Any reminder keeps an entity from expiring. */
  private static final String DUE = "due";

  private static final Duration NEVER = ChronoUnit.CENTURIES.getDuration();

  /** In addition to the expiry. */
  static final Duration FAILURE_RETENTION = Duration.ofDays(30);

  /** The period at which an ended job checks whether its batch still exists. Most batches have expired at the first check. */
  private static final Duration BATCH_CHECK = Duration.ofHours(25);

  /** A batch has learned of the end of its job within this time, and does not expire before. */
  private static final Duration BATCH_KNOWS_END = Duration.ofHours(12);

  private static final long SEPARATION_MILLIS = 5_000;

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  LocalQueues local;

  /** Null only in the creating call. */
  @Keep
  private @Nullable JobStatus status;

  @Keep
  private Instant since = Instant.EPOCH;

  /** See {@link JobIndex.Listed}. */
  @Keep
  @Indexed
  private String listing = "";

  /** See {@link Turn}. A running job keeps it, so that its queue finds it again if its permit ends without a verdict. */
  @Keep
  @Indexed
  private @Nullable String turn;

  @Keep
  private JobPriority priority = JobPriority.NORMAL;

  @Keep
  private String key = Turn.NO_KEY;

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

  /** That of the latest attempt. */
  @Keep
  private long fence;

  /** Null unless the job is running. */
  @Keep
  private @Nullable String node;

  @Keep
  private @Nullable String failure;

  /** See {@link Callbacks}. The bound allows that class in a state. */
  @Keep
  @Secret
  private List<? super Callbacks.Waiting> callbacks = List.of();

  /** Whether the queue may not know yet that the job waits. */
  private boolean unoffered;

  /** For the container. */
  public JobEntity() {}

  // ---- requests of the application

  @Creates
  @Receive
  void submit(Submission submission) {
    boolean exists = status != null && !hasOutlivedBatch();
    if (exists && !idempotencyKey.isEmpty()) {
      return;
    }
    result = null;
    failure = null;
    failedAttempts = 0;
    losses = 0;
    Placement placement = submission.placement();
    input = submission.input();
    priority = placement.priority();
    key = placement.key();
    idempotencyKey = UUID.randomUUID().toString();
    context = List.copyOf(supervisor.currentActivation().orElseThrow().callContext());
    if (!exists) { // a job that was withdrawn stays cancelled, but can now be retried
      startAt(requireNonNullElse(placement.start(), self.now().plus(placement.delay())));
    }
  }

  /** Such a job counts as expired. A batch with the same id is a new one, whose inputs may differ. */
  private boolean hasOutlivedBatch() {
    return status().isFinal()
        && since.plus(BATCH_KNOWS_END).isBefore(self.now())
        && JobIds.batchOf(self.id()).filter(batch -> !isCountedIn(batch)).isPresent();
  }

  private boolean isCountedIn(String batch) {
    return supervisor
        .entities(BatchEntity.class)
        .read(batch, BatchEntity.Committed.class)
        .filter(committed -> committed.tally().hasEnded(JobIds.indexOf(self.id())))
        .isPresent();
  }

  void perform(Command command) {
    if (hasOutlivedBatch()) {
      throw Messages.unknown("job '" + self.id() + "'");
    }
    if (command == Command.CANCEL && !status().isFinal()) {
      end(JobStatus.CANCELLED);
    } else if (command == Command.RETRY && canRetry()) {
      failedAttempts = 0;
      losses = 0;
      startAt(self.now());
      tellBatch();
    }
  }

  /** A job that was withdrawn has no input until its submission arrives. */
  private boolean canRetry() {
    return (status == JobStatus.FAILED || status == JobStatus.CANCELLED)
        && !idempotencyKey.isEmpty();
  }

  /** It creates the entity only to delete it, because the message to an expired job would be parked at its sender. */
  @Creates
  @Receive
  void receive(Command command) {
    if (status == null || hasOutlivedBatch()) {
      supervisor.terminateChild(self.name());
    } else {
      perform(command);
    }
  }

  @Creates
  @Receive
  void withdraw(Withdrawal withdrawal) {
    if (status == null || !status.isFinal()) {
      end(JobStatus.CANCELLED);
    } else if (hasOutlivedBatch()) {
      idempotencyKey = "";
      end(JobStatus.CANCELLED);
    }
  }

  @Receive
  void listen(Callback callback) {
    callbacks = Callbacks.of(supervisor).register(callbacks, callback, status().isFinal());
  }

  /** Null until the job has ended. */
  @ReadOnly
  @Nullable
  Ending ending() {
    return status().isFinal() ? new Ending(status(), result, failure) : null;
  }

  // ---- attempts

  /** Begins the attempt of a permit, or repeats that answer. Null if the job is not to run. */
  @Nullable
  Assignment claim(long permit, String worker) {
    if (turn == null || permit < fence || (permit == fence && status != JobStatus.RUNNING)) {
      return null;
    }
    if (permit > fence) {
      fence = permit;
      if (status == JobStatus.RUNNING && !survivesLoss()) {
        return null;
      }
      enter(JobStatus.RUNNING, self.now());
      node = worker;
    }
    return new Assignment(input, context, idempotencyKey, failedAttempts + 1);
  }

  /** After a second loss, a random delay separates the job from the others that have run beside it, of which one may be the cause. */
  private boolean survivesLoss() {
    losses++;
    if (losses >= MAX_LOSSES) {
      failure = Messages.keepsLosingNodes(losses, String.valueOf(node));
      AttemptMessages.logFailed(self.id(), failure, null);
      end(JobStatus.FAILED);
    } else if (losses > 1) {
      startAt(self.now()
          .plusMillis(ThreadLocalRandom.current().nextLong(SEPARATION_MILLIS << (losses - 2))));
    }
    return status == JobStatus.RUNNING;
  }

  /** Ignores the verdict of an attempt that was cancelled or replaced, and a repeated one. */
  void finish(long permit, Verdict verdict) {
    if (!isRunning(permit)) {
      return;
    }
    losses = 0;
    failure = verdict.failure() == null ? failure : verdict.failure();
    switch (verdict.result()) {
      case SUCCEEDED -> {
        result = verdict.value();
        input = null;
        context = List.of();
        end(JobStatus.SUCCEEDED);
      }
      case RETRIED -> {
        failedAttempts++;
        startAt(self.now().plus(verdict.delay()));
      }
      case FAILED -> {
        failedAttempts++;
        end(JobStatus.FAILED);
      }
      case POSTPONED -> startAt(self.now().plus(verdict.delay()));
      case STOPPED, ABANDONED -> enter(JobStatus.WAITING, Turn.timeIn(requireNonNull(turn)));
    }
  }

  @ReadOnly
  byte @Nullable [] input() {
    return input;
  }

  @ReadOnly
  boolean isRunning(long permit) {
    return status == JobStatus.RUNNING && fence == permit;
  }

  // ---- changes of the status

  private JobStatus status() {
    return requireNonNull(status);
  }

  private void enter(JobStatus next, Instant time) {
    status = next;
    since = time;
    node = null;
    listing = JobIndex.listingOf(JobIds.queueOf(self.id()), next, time);
  }

  private void startAt(Instant time) {
    Instant now = self.now();
    if (time.isAfter(now)) {
      enter(JobStatus.SCHEDULED, time);
      turn = null;
      self.remind(DUE, time, new Due());
    } else {
      enter(JobStatus.WAITING, now);
      turn = Turn.of(JobIds.queueOf(self.id()), priority, key, now);
      self.remind(DUE, NEVER, new Due());
      offerAfterCommit();
    }
  }

  @Receive
  void due(Due reminder) {
    if (status == JobStatus.SCHEDULED) {
      startAt(Instant.EPOCH);
    } else if (hasOutlivedBatch()) {
      supervisor.terminateChild(self.name());
    } else if (status().isFinal() && JobIds.batchOf(self.id()).isPresent()) {
      self.remind(DUE, BATCH_CHECK, reminder);
    }
  }

  private void end(JobStatus outcome) {
    enter(outcome, self.now());
    turn = null;
    if (outcome == JobStatus.FAILED) {
      self.remind(DUE, FAILURE_RETENTION, new Due());
    } else if (JobIds.batchOf(self.id()).isPresent()) {
      self.remind(DUE, BATCH_CHECK, new Due());
    } else {
      self.cancelReminder(DUE);
    }
    tellBatch();
    callbacks = Callbacks.of(supervisor).send(callbacks);
  }

  private void tellBatch() {
    JobIds.batchOf(self.id())
        .ifPresent(batch -> self.sendReliably(
            supervisor.entities(BatchEntity.class).child(batch),
            new Change(JobIds.indexOf(self.id()), status())));
  }

  /** A scheduled task runs after the commit, also that of a unit, and costs no write. */
  @AfterRestore
  void offerAfterCommit() {
    if (status == JobStatus.WAITING) {
      unoffered = true;
      var _ = self.schedule(Duration.ZERO, this::offer);
    }
  }

  @PreDestroy
  void offer() {
    if (unoffered && status == JobStatus.WAITING) {
      local.offer(new Candidate(requireNonNull(turn), self.id()));
    }
    unoffered = false;
  }

  // ---- operators

  static List<String> actionsFor(JobStatus status) {
    return switch (status) {
      case SCHEDULED, WAITING, RUNNING -> List.of("cancel");
      case FAILED, CANCELLED -> List.of("retry");
      case SUCCEEDED -> List.of();
    };
  }

  @Override
  @ReadOnly
  public OperatorView operatorView() {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("job", status().name());
    facts.put(
        status == JobStatus.SCHEDULED ? "due" : "since",
        since.truncatedTo(ChronoUnit.SECONDS).toString());
    facts.put("priority", priority.name());
    facts.put("failures", Integer.toString(failedAttempts));
    Optional.ofNullable(node).ifPresent(worker -> facts.put("worker", worker));
    Optional.ofNullable(failure).ifPresent(last -> facts.put("failure", last));
    return new OperatorView(
        facts, List.of(), status().isFinal() && !canRetry() ? List.of() : actionsFor(status()));
  }

  @Override
  public void performOperatorAction(String action) {
    perform(Command.valueOf(action.toUpperCase(Locale.ROOT)));
  }
}
