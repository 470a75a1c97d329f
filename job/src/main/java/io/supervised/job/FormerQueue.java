package io.supervised.job;

import static java.util.Objects.requireNonNull;

import io.supervised.Callback;
import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.QueryPage;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Ending;
import io.supervised.job.Protocol.Opening;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.Withdrawal;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Answer.Plain;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.core.Value;
import io.supervised.job.owner.Micros;
import io.supervised.job.owner.Payload;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers requests from the entities of the earlier format, which the nodes of the earlier release run during a rolling upgrade.
 * Its calls have the context of this thread. Thread-safe.
 */
record FormerQueue(Supervisor supervisor, String queue) {

  Optional<QueueEntity> dispatcher() {
    return supervisor.entities(QueueEntity.class).ifExists(queue);
  }

  private JobIndex index() {
    return new JobIndex(supervisor.entities(JobEntity.class), queue);
  }

  private Child<JobEntity> job(Subject job) {
    return index().jobs().child(JobIds.nameOf(queue, job));
  }

  private Child<BatchEntity> batch(Subject batch) {
    return supervisor.entities(BatchEntity.class).child(JobIds.nameOf(queue, batch));
  }

  Answer answer(Request request) {
    try {
      return switch (request) {
        case Request.Admit admit -> admit(admit.subject(), admit.jobs(), admit.capacity());
        case Request.Submit submit -> submit(submit);
        case Request.Open open -> open(open);
        case Request.Command command -> perform(command);
        case Request.Listen listen -> listen(listen);
        case Request.Look look -> look(look.subject(), false);
        case Request.LookFrom look ->
          new Answer.JobViews(
              look(look.subject(), true) instanceof Answer.JobView job ? List.of(job) : List.of(),
              "");

        case Request.ReadAttempts read ->
          look(read.subject(), false) == Plain.UNKNOWN
              ? Plain.UNKNOWN
              : new Answer.Attempts(List.of());
        case Request.ReadInput _, Request.Move _, Request.ChangeLimits _ ->
          throw Messages.needsUpgrade(queue);
        case Request.Survey _ -> condition();
        case Request.Pause pause -> {
          dispatcher().ifPresent(dispatcher -> dispatcher.setPaused(pause.paused()));
          yield Answer.Done.ALONE;
        }
        default -> Answer.ofEmptyQueue(request);
      };
    } catch (NoSuchChildException absent) {
      if (request instanceof Request.Submit || request instanceof Request.Open) {
        throw absent; // its entity is about to end
      }
      return Plain.UNKNOWN;
    }
  }

  private Answer admit(Subject subject, int jobs, int capacity) {
    Answer known = look(subject, false);
    if (known != Plain.UNKNOWN) {
      return known instanceof Answer.BatchView batch && batch.size() != jobs
          ? new Answer.OtherSize(batch.size())
          : Plain.EXISTS;
    }
    return capacity == JobQueue.UNLIMITED
            || index().count(JobStatus.WAITING) + index().count(JobStatus.SCHEDULED) + jobs
                <= capacity
        ? Plain.CREATED
        : Plain.FULL;
  }

  private Answer submit(Request.Submit request) {
    if (!request.subject().isInBatch()
        && request.capacity() != JobQueue.UNLIMITED
        && admit(request.subject(), 1, request.capacity()) == Plain.FULL) {
      return Plain.FULL;
    }
    Request.Place place = request.place();
    Placement placement = new Placement(
        Placement.PRIORITIES.get(place.priority()),
        place.key(),
        place.start() == 0 ? null : Micros.toInstant(place.start()),
        Duration.of(place.delay(), ChronoUnit.MICROS));
    job(request.subject())
        .proxy()
        .submit(new Submission(Payload.decode(request.value().bytes()).value(), placement));
    return Plain.CREATED;
  }

  private Answer open(Request.Open request) {
    Answer answer = admit(request.subject(), request.size(), request.capacity());
    if (answer == Plain.CREATED) {
      batch(request.subject()).proxy().open(new Opening(request.size()));
    }
    return answer;
  }

  private Answer perform(Request.Command command) {
    if (command.subject().isBatch()) {
      batch(command.subject()).withIdempotencyKey(command.id()).proxy().cancel();
      return Answer.Done.ALONE;
    }
    JobEntity job = job(command.subject()).withIdempotencyKey(command.id()).proxy();
    switch (command.action()) {
      case CANCEL -> job.perform(Command.CANCEL);
      case RETRY -> job.perform(Command.RETRY);
      case WITHDRAW -> job.withdraw(new Withdrawal());
      case DELETE -> throw Messages.needsUpgrade(queue);
    }
    return Answer.Done.ALONE;
  }

  private Answer listen(Request.Listen request) {
    Callback callback = (Callback) new Postings(supervisor)
        .decode(requireNonNull(Payload.decode(request.value().bytes()).value()));
    if (look(request.subject(), false) == Plain.UNKNOWN) {
      return Plain.UNKNOWN;
    } else if (request.subject().isBatch()) {
      batch(request.subject()).withIdempotencyKey(request.id()).proxy().listen(callback);
    } else {
      job(request.subject()).withIdempotencyKey(request.id()).proxy().listen(callback);
    }
    return Answer.Done.ALONE;
  }

  private Answer look(Subject subject, boolean withResult) {
    String name = JobIds.nameOf(queue, subject);
    if (subject.isBatch()) {
      return supervisor
          .entities(BatchEntity.class)
          .read(name, BatchEntity.Committed.class)
          .map(batch -> batch.tally().progress())
          .<Answer>map(all ->
              new Answer.BatchView(all.total(), all.succeeded(), all.failed(), all.cancelled()))
          .orElse(Plain.UNKNOWN);
    }
    JobEntity.Committed job =
        index().jobs().read(name, JobEntity.Committed.class).orElse(null);
    if (job == null || job.status() == null) {
      return Plain.UNKNOWN;
    }
    Ending ending =
        withResult && job.status() == JobStatus.SUCCEEDED ? job(subject).proxy().ending() : null;
    return new Answer.JobView(
        subject,
        job.status().toCore(),
        Micros.of(job.since()),
        Placement.PRIORITIES.indexOf(job.priority()),
        job.failedAttempts(),
        job.failure(),
        job.status() == JobStatus.FAILED || job.status() == JobStatus.CANCELLED,
        job.node(),
        job.fence(),
        ending == null || ending.result() == null ? null : Value.inline(ending.result()),
        false);
  }

  /** Completes once the subject has ended, or exceptionally if its entity is gone. */
  @SuppressWarnings("NullAway") // the conditions exclude null
  CompletableFuture<?> awaitEnd(Subject subject, Duration timeout) {
    return subject.isBatch()
        ? batch(subject)
            .<BatchProgress>await(BatchEntity::outcome, Objects::nonNull, timeout)
            .toCompletableFuture()
        : job(subject)
            .<Ending>await(JobEntity::ending, Objects::nonNull, timeout)
            .toCompletableFuture();
  }

  /** With the result of a job. */
  Answer lastView(Subject subject) {
    return look(subject, true);
  }

  Answer.JobViews list(Request.ListJobs request) {
    Status status = request.status();
    QueryPage<JobIndex.Listed> page = index()
        .page(
            JobStatus.of(status),
            request.cursor().isEmpty() ? null : request.cursor(),
            request.limit());
    boolean retryable = status == Status.FAILED || status == Status.CANCELLED;
    return new Answer.JobViews(
        page.rows().stream()
            .map(row -> new Answer.JobView(
                JobIds.jobNamed(row.id()),
                status,
                row.time(),
                0,
                0,
                null,
                retryable,
                null,
                0,
                null,
                false))
            .toList(),
        page.next().orElse(""));
  }

  Answer.Condition condition() {
    QueueEntity.Committed dispatcher = supervisor
        .entities(QueueEntity.class)
        .read(queue, QueueEntity.Committed.class)
        .orElseGet(() -> new QueueEntity.Committed(false, new Grants()));
    Grants grants = dispatcher.grants();
    return new Answer.Condition(
        Micros.of(Instant.now()),
        dispatcher.paused(),
        Stream.of(JobStatus.values()).collect(Collectors.toMap(JobStatus::toCore, index()::count)),
        index().page(JobStatus.WAITING, null, 1).rows().stream()
            .mapToLong(JobIndex.Listed::time)
            .sum(),
        grants.lastGrant(),
        0,
        grants.permits(),
        grants.hasTaker(),
        false);
  }
}
