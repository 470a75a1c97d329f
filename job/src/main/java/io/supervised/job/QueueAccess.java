package io.supervised.job;

import io.supervised.CallDeniedException;
import io.supervised.Callback;
import io.supervised.ChildContext;
import io.supervised.NotExecutedException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.Postings.Posting;
import io.supervised.job.Protocol.Command;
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
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Outbox;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches one queue for the callers of its handler, on the way that commits with their work. Thread-safe. */
final class QueueAccess {

  private static final Method RUN = Stream.of(JobHandler.class.getMethods())
      .filter(method -> method.getName().equals("run"))
      .findAny()
      .orElseThrow();

  /** What a change commits with. */
  private enum Route {
    NOTHING,
    TRANSACTION,
    UNIT,
    ENTITY
  }

  private final Supervisor supervisor;
  private final QueueDefinition definition;
  private final JobValues values;
  private final Gateways gateways;
  private final QueueGateway gateway;
  private final RenameGuard renames;
  private final Outbox outbox;

  /** {@code deployed} has the queues whose handlers this node has. */
  QueueAccess(
      Supervisor supervisor,
      Gateways gateways,
      QueueDefinition definition,
      Collection<String> deployed) {
    this.supervisor = supervisor;
    this.definition = definition;
    this.values = JobValues.of(supervisor, definition.handler());
    this.gateways = gateways;
    this.gateway = gateways.of(definition.name());
    this.renames = new RenameGuard(gateways, definition, values, deployed);
    this.outbox = supervisor.outbox(CommittedRequests.NAME);
  }

  private QueueAccess(QueueAccess queue, Outbox outbox) {
    this.supervisor = queue.supervisor;
    this.definition = queue.definition;
    this.values = queue.values;
    this.gateways = queue.gateways;
    this.gateway = queue.gateway;
    this.renames = queue.renames;
    this.outbox = outbox;
  }

  QueueAccess outsideTransaction() {
    return new QueueAccess(this, outbox.outsideTransaction());
  }

  String name() {
    return definition.name();
  }

  Supervisor supervisor() {
    return supervisor;
  }

  /** Checks that this thread may make a request. */
  private void begin() {
    supervisor.checkRoles(definition.handler(), RUN);
    supervisor.libraryNode().beforeRequest("a request to the queue '" + name() + "'");
  }

  byte @Nullable [] encode(@Nullable Object input) {
    return values.encode("input", input);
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

  String describe(Subject subject) {
    return JobIds.describe(name(), subject);
  }

  private String keyOf(Subject subject) {
    return JobIds.subjectOf(name(), subject);
  }

  // ---- reads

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

  private Optional<Answer> find(Subject subject) {
    return outbox
        .read(
            keyOf(subject),
            () -> Optional.of(gateway.ask(new Request.Look(subject, false)))
                .filter(answer -> answer != Plain.UNKNOWN))
        .or(() -> submittedByUnit(subject));
  }

  private Optional<Answer> submittedByUnit(Subject subject) {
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
                null));
  }

  private Optional<String> inboxOfUnit() {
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
    CompletableFuture<Answer> wait = outbox.await(
        keyOf(subject),
        () -> mapped(gateway.awaitEnd(subject, timeout), answer -> {
          if (answer == Plain.UNKNOWN) {
            throw Messages.absent(describe(subject));
          }
          return answer;
        }));
    return mapped(wait, mapping);
  }

  private static <V extends @Nullable Object> CompletableFuture<V> mapped(
      CompletableFuture<Answer> wait, Function<Answer, V> mapping) {
    CompletableFuture<V> result = wait.thenApply(mapping);
    var _ = result.whenComplete((_, _) -> wait.cancel(false));
    return result;
  }

  // ---- changes

  /** An entity whose state follows the transaction commits its requests together with that state. */
  private Route route() {
    if (outbox.joinsTransaction() && !outbox.isFollowedByEntity()) {
      return Route.TRANSACTION;
    } else if (supervisor.isInUnitOfWork()) {
      return Route.UNIT;
    }
    return committingEntity().isPresent() ? Route.ENTITY : Route.NOTHING;
  }

  private Optional<ChildContext> committingEntity() {
    return supervisor.currentActivation().flatMap(ChildActivation::committingEntity);
  }

  /** A repeated submission is accepted even by a full queue. */
  void submit(Subject job, Submission submission) {
    begin();
    renames.check();
    Route route = route();
    List<Posting> postings = List.of(new Posting(job, submission));
    if (route != Route.TRANSACTION) {
      outbox.awaitOwn(keyOf(job));
    }
    boolean full = route == Route.NOTHING
        ? request(postings).getFirst() == Plain.FULL
        : definition.capacity() != JobQueue.UNLIMITED && admit(job, 1) == Plain.FULL;
    if (full && !outbox.hasSent(keyOf(job)) && find(job).isEmpty()) {
      throw Messages.full(name(), definition.capacity());
    } else if (route != Route.NOTHING) {
      post(route, postings, laneOf(submission.placement()));
    }
  }

  private Answer admit(Subject subject, int jobs) {
    return gateway.ask(new Request.Admit(subject, jobs, definition.capacity()));
  }

  /** Only a queue that runs jobs one at a time shows their order. Others would lose throughput in a lane. */
  private @Nullable String laneOf(Placement placement) {
    return definition.isSerial()
        ? name() + " " + placement.priority() + " " + placement.key()
        : null;
  }

  void submitBatch(Subject batch, List<Submission> jobs) {
    begin();
    renames.check();
    var _ = outbox.awaitCommitted(keyOf(batch));
    Route route = route();
    Posting opening = new Posting(batch, new Opening(jobs.size()));
    Answer admitted = route == Route.NOTHING
        ? request(List.of(opening)).getFirst()
        : submittedByUnit(batch)
            .filter(own -> ((Answer.BatchView) own).size() != jobs.size())
            .<Answer>map(own -> new Answer.OtherSize(((Answer.BatchView) own).size()))
            .orElseGet(() -> admit(batch, jobs.size()));
    if (admitted instanceof Answer.OtherSize other) {
      throw Messages.otherBatchSize(describe(batch), other.size(), jobs.size());
    } else if (admitted == Plain.FULL) {
      throw Messages.full(name(), definition.capacity());
    }
    List<Posting> members = IntStream.range(0, jobs.size())
        .mapToObj(index -> new Posting(new Subject(batch.id(), index), jobs.get(index)))
        .toList();
    if (route != Route.NOTHING) {
      post(route, Stream.concat(Stream.of(opening), members.stream()).toList(), null);
      return;
    }
    try {
      var _ = request(members);
    } catch (SupervisedException failed) {
      throw Messages.partlySubmitted(failed);
    }
  }

  /** Sends a {@link Command} or a {@link Callback}. */
  void send(Subject subject, Object message) {
    begin();
    Route route = route();
    List<Posting> postings = List.of(new Posting(subject, message));
    if (route != Route.TRANSACTION) {
      var _ = outbox.awaitCommitted(keyOf(subject));
    }
    boolean unknown = switch (route) {
      case NOTHING -> request(postings).getFirst() == Plain.UNKNOWN;
      case TRANSACTION, UNIT -> !outbox.hasSent(keyOf(subject)) && find(subject).isEmpty();
      case ENTITY -> false; // its submission may be on the way
    };
    if (unknown) {
      throw Messages.unknown(describe(subject));
    } else if (route == Route.TRANSACTION && message == Command.CANCEL) {
      withdrawUncommitted(subject);
    }
    if (route != Route.NOTHING) {
      post(route, postings, null);
    }
  }

  /** A job that this transaction submits could otherwise begin before its cancellation arrives. */
  private void withdrawUncommitted(Subject subject) {
    Stream<Subject> jobs = subject.isBatch()
        ? IntStream.range(0, Batch.MAX_SIZE).mapToObj(index -> new Subject(subject.id(), index))
        : Stream.of(subject);
    byte[] withdrawal = gateways.postings().encode(new Withdrawal());
    outbox.sendFirst(jobs.map(this::keyOf)
        .takeWhile(outbox::hasSent)
        .collect(Collectors.toMap(key -> key, _ -> withdrawal)));
  }

  void pause(boolean paused) {
    begin();
    if (supervisor.isInUnitOfWork()) {
      throw Messages.pauseInUnit(name());
    }
    var _ = gateway.ask(new Request.Pause(paused));
  }

  private List<Answer> request(List<Posting> postings) {
    Postings forms = gateways.postings();
    List<String> context = forms.context(name());
    List<Request> requests = postings.stream()
        .map(each -> forms.request(
            each.subject(),
            each.message(),
            Postings.newId(each.message()),
            context,
            definition.capacity()))
        .toList();
    Runnable hadNoEffect = supervisor.libraryNode().recordEffect();
    try {
      List<Answer> answers = gateway.ask(requests);
      if (answers.stream().allMatch(answer -> answer == Plain.FULL || answer == Plain.UNKNOWN)) {
        hadNoEffect.run();
      }
      return answers;
    } catch (NotExecutedException refused) {
      hadNoEffect.run(); // a batch has had its effect with its opening
      throw refused;
    }
  }

  private void post(Route route, List<Posting> postings, @Nullable String lane) {
    if (route == Route.TRANSACTION) {
      Map<String, byte[]> messages = new LinkedHashMap<>();
      postings.forEach(
          each -> messages.put(keyOf(each.subject()), gateways.postings().encode(each.message())));
      outbox.send(messages, lane);
    } else if (route == Route.ENTITY) {
      gateways.post(committingEntity().orElseThrow(), name(), postings);
    } else {
      QueueInbox inbox = supervisor.entities(QueueInbox.class).get(inboxOfUnit().orElseThrow());
      Map<String, Integer> created = createdBy(postings.getFirst());
      gateways.postings().mails(name(), postings).forEach(mail -> inbox.hold(mail, created));
    }
  }

  /** See {@link QueueInbox#submitted}. */
  private Map<String, Integer> createdBy(Posting posting) {
    return switch (posting.message()) {
      case Opening opening -> Map.of(keyOf(posting.subject()), opening.size());
      case Submission submission ->
        Map.of(keyOf(posting.subject()), submission.placement().isDelayed() ? 1 : 0);
      default -> Map.of();
    };
  }
}
