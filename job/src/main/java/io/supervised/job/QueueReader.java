package io.supervised.job;

import io.supervised.CallDeniedException;
import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Answer.Plain;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.core.Value;
import io.supervised.job.owner.Micros;
import io.supervised.job.owner.Payload;
import io.supervised.spi.Outbox;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one queue for the callers of its handler, including what their work has submitted. Thread-safe. */
record QueueReader(
    Supervisor supervisor,
    QueueDefinition definition,
    JobValues values,
    QueueGateway gateway,
    Outbox outbox) {

  private static final Method RUN = Stream.of(JobHandler.class.getMethods())
      .filter(method -> method.getName().equals("run"))
      .findAny()
      .orElseThrow();

  String name() {
    return definition.name();
  }

  /** Checks that this thread may make a request. */
  void begin() {
    supervisor.checkRoles(definition.handler(), RUN);
    supervisor.libraryNode().beforeRequest("a request to the queue '" + name() + "'");
  }

  String describe(Subject subject) {
    return JobIds.describe(name(), subject);
  }

  String keyOf(Subject subject) {
    return JobIds.subjectOf(name(), subject);
  }

  /** Throws once the application of this node has stopped. */
  void checkOpen() {
    gateway.link().checkOpen();
  }

  /** Blocks if the result has a page of its own. */
  @Nullable
  Object resultOf(Answer.JobView job) {
    Value result = job.result();
    return result == null
        ? null
        : values.decodeResult(gateway
            .owner()
            .pages()
            .bytesOf(result)
            .orElseThrow(() -> Messages.resultLost(describe(job.job()))));
  }

  /** Blocks. */
  @Nullable
  Object inputOf(Subject job) {
    return ((Answer.Inputs) read(new Request.ReadInput(job)))
        .inputs().stream()
            .flatMap(input -> gateway.owner().pages().bytesOf(input).stream())
            .findAny()
            .map(Payload::decode)
            .map(payload -> Optional.ofNullable(values.decodeInput(payload.value())))
            .orElseThrow(() -> Messages.noInput(describe(job)))
            .orElse(null);
  }

  /** For a request that changes nothing. */
  Answer query(Request request) {
    begin();
    return gateway.ask(request);
  }

  Stream<Subject> jobs(JobStatus status) {
    begin();
    return gateway.jobs(status.toCore());
  }

  /** A view of a job or a batch; empty if it does not exist. */
  Optional<Answer> look(Subject subject) {
    begin();
    return find(subject);
  }

  /** It checks no roles. */
  Optional<JobInfo> infoOf(Subject job) {
    return find(job)
        .map(view -> new ProgressReader(supervisor, name()).infoOf((Answer.JobView) view));
  }

  /** Throws unless the subject is committed. */
  Answer read(Request.ForSubject request) {
    begin();
    return askIfExists(request).orElseThrow(() -> Messages.unknown(describe(request.subject())));
  }

  Optional<Answer> find(Subject subject) {
    return askIfExists(new Request.Look(subject, false)).or(() -> submittedByUnit(subject));
  }

  private Optional<Answer> askIfExists(Request.ForSubject request) {
    return outbox.read(
        keyOf(request.subject()),
        () -> Optional.of(gateway.ask(request)).filter(answer -> answer != Plain.UNKNOWN));
  }

  Optional<Answer> submittedByUnit(Subject subject) {
    Subject whole = subject.isInBatch() ? Subject.batch(subject.id()) : subject;
    return inboxOfUnit()
        .flatMap(supervisor.entities(QueueInbox.class)::ifExists)
        .map(inbox -> inbox.submitted(keyOf(whole)))
        .filter(size -> subject.index() < size)
        .map(number -> subject.isBatch()
            ? new Answer.BatchView(number, 0, 0, 0)
            : new Answer.JobView(
                subject,
                number == 1 && !subject.isInBatch() ? Status.SCHEDULED : Status.WAITING,
                Micros.of(Instant.now()),
                0,
                0,
                null,
                false,
                null,
                0,
                null,
                false));
  }

  Optional<String> inboxOfUnit() {
    return supervisor.libraryNode().unitOfWork().map(unit -> name() + "/" + unit);
  }

  /** Maps the last view of a subject, once that has ended. The wait ends if the returned stage is cancelled. */
  <V extends @Nullable Object> CompletionStage<V> await(
      Subject subject, Duration timeout, Function<Answer, V> mapping) {
    if (!timeout.isPositive()) {
      throw Messages.invalidTimeout(timeout);
    }
    try {
      supervisor.checkRoles(definition.handler(), RUN);
    } catch (CallDeniedException denied) {
      return CompletableFuture.failedFuture(denied);
    }
    return mapped(awaitEnd(subject, timeout), mapping);
  }

  /** As {@link #await}, but it checks no roles. */
  CompletableFuture<Answer> awaitEnd(Subject subject, Duration timeout) {
    return outbox.await(
        keyOf(subject),
        () -> mapped(gateway.awaitEnd(subject, timeout), answer -> {
          if (answer == Plain.UNKNOWN) {
            throw Messages.absent(describe(subject));
          }
          return answer;
        }));
  }

  private static <V extends @Nullable Object> CompletableFuture<V> mapped(
      CompletableFuture<Answer> wait, Function<Answer, V> mapping) {
    CompletableFuture<V> result = wait.thenApply(mapping);
    var _ = result.whenComplete((_, _) -> wait.cancel(false));
    return result;
  }
}
