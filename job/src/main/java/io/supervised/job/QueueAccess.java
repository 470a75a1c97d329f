package io.supervised.job;

import io.supervised.Callback;
import io.supervised.ChildContext;
import io.supervised.NotExecutedException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.Postings.Posting;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Move;
import io.supervised.job.Protocol.Opening;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.SubmissionOnTerms;
import io.supervised.job.Protocol.Terms;
import io.supervised.job.Protocol.Withdrawal;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Answer.Plain;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Outbox;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes one queue for the callers of its handler, on the way that commits with their work. Thread-safe. */
final class QueueAccess {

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
  private final QueueReader reader;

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
    this.reader = new QueueReader(supervisor, definition, values, gateway, outbox);
  }

  private QueueAccess(QueueAccess queue, Outbox outbox) {
    this.supervisor = queue.supervisor;
    this.definition = queue.definition;
    this.values = queue.values;
    this.gateways = queue.gateways;
    this.gateway = queue.gateway;
    this.renames = queue.renames;
    this.outbox = outbox;
    this.reader = queue.reader;
  }

  QueueAccess outsideTransaction() {
    return new QueueAccess(this, outbox.outsideTransaction());
  }

  String name() {
    return definition.name();
  }

  QueueReader reader() {
    return reader;
  }

  byte @Nullable [] encode(@Nullable Object input) {
    return values.encode("input", input);
  }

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
  void submit(Subject job, Submission submission, Terms terms) {
    reader.begin();
    Route route = route();
    List<Posting> postings = List.of(prepare(route, job, submission, terms));
    boolean full = route == Route.NOTHING
        ? request(postings).getFirst() == Plain.FULL
        : definition.capacity() != JobQueue.UNLIMITED && admit(job, 1) == Plain.FULL;
    if (full
        && ((route == Route.NOTHING && terms.needsId())
            || (!outbox.hasSent(reader.keyOf(job)) && reader.find(job).isEmpty()))) {
      throw Messages.full(name(), definition.capacity());
    } else if (route != Route.NOTHING) {
      post(route, postings, chainOf(submission.placement()), laneOf(submission.placement()));
    }
  }

  SubmitOutcome trySubmit(Subject job, Submission submission, Terms terms) {
    reader.begin();
    if (route() != Route.NOTHING) {
      throw Messages.outcomeAfterCommit(reader.describe(job));
    }
    Terms reported = new Terms(terms.existing(), terms.lifetime(), false, true);
    Answer answer =
        request(List.of(prepare(Route.NOTHING, job, submission, reported))).getFirst();
    return SubmitOutcome.valueOf(((Plain) answer).name());
  }

  /** A submission whose outcome depends on the job must follow those that any node has committed. */
  private Posting prepare(Route route, Subject job, Submission submission, Terms terms) {
    renames.check();
    if (route != Route.TRANSACTION && terms.needsId()) {
      var _ = outbox.awaitCommitted(reader.keyOf(job));
    } else if (route != Route.TRANSACTION) {
      outbox.awaitOwn(reader.keyOf(job));
    }
    followCommitted(route, chainOf(submission.placement()));
    return posting(job, submission, terms);
  }

  /** Keeps a job from passing those of its chain that are still in the outbox. A transaction gives it a place behind them instead. */
  private void followCommitted(Route route, @Nullable String chain) {
    if (chain != null && route != Route.TRANSACTION) {
      var _ = outbox.awaitCommitted(chain);
    }
  }

  /** Null unless the job keeps its place among those of its key. */
  private @Nullable String chainOf(Placement placement) {
    return definition.keepOrder() && !placement.key().equals(Request.Place.NO_KEY)
        ? name() + " " + placement.key()
        : null;
  }

  private Posting posting(Subject job, Submission submission, Terms chosen) {
    boolean chained = chainOf(submission.placement()) != null;
    Terms terms = new Terms(chosen.existing(), chosen.lifetime(), chained, chosen.reported());
    if (terms.equals(Terms.PLAIN)) {
      return new Posting(job, submission);
    }
    gateway.requireOwner();
    return new Posting(job, new SubmissionOnTerms(submission, terms));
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

  void submitBatch(Subject batch, List<Submission> jobs, Terms terms) {
    reader.begin();
    renames.check();
    List<Posting> members = IntStream.range(0, jobs.size())
        .mapToObj(index -> posting(new Subject(batch.id(), index), jobs.get(index), terms))
        .toList();
    var _ = outbox.awaitCommitted(reader.keyOf(batch));
    Route route = route();
    String chain = jobs.isEmpty() ? null : chainOf(jobs.getFirst().placement());
    followCommitted(route, chain);
    Posting opening = new Posting(batch, new Opening(jobs.size()));
    Answer admitted = route == Route.NOTHING
        ? request(List.of(opening)).getFirst()
        : reader
            .submittedByUnit(batch)
            .filter(own -> ((Answer.BatchView) own).size() != jobs.size())
            .<Answer>map(own -> new Answer.OtherSize(((Answer.BatchView) own).size()))
            .orElseGet(() -> admit(batch, jobs.size()));
    if (admitted instanceof Answer.OtherSize other) {
      throw Messages.otherBatchSize(reader.describe(batch), other.size(), jobs.size());
    } else if (admitted == Plain.FULL) {
      throw Messages.full(name(), definition.capacity());
    }

    if (route != Route.NOTHING) {
      post(route, Stream.concat(Stream.of(opening), members.stream()).toList(), chain, null);
      return;
    }
    try {
      var _ = request(members);
    } catch (SupervisedException failed) {
      throw Messages.partlySubmitted(failed);
    }
  }

  /** Sends a {@link Command}, a {@link Move} or a {@link Callback}. */
  void send(Subject subject, Object message) {
    reader.begin();
    if (message instanceof Move) {
      gateway.requireOwner();
    }
    Route route = route();
    List<Posting> postings = List.of(new Posting(subject, message));
    if (route != Route.TRANSACTION) {
      var _ = outbox.awaitCommitted(reader.keyOf(subject));
    }
    boolean unknown = switch (route) {
      case NOTHING -> request(postings).getFirst() == Plain.UNKNOWN;
      case TRANSACTION, UNIT ->
        !outbox.hasSent(reader.keyOf(subject)) && reader.find(subject).isEmpty();
      case ENTITY -> false; // its submission may be on the way
    };
    if (unknown) {
      throw Messages.unknown(reader.describe(subject));
    } else if (route == Route.TRANSACTION && message == Command.CANCEL) {
      withdrawUncommitted(subject);
    }
    if (route != Route.NOTHING) {
      post(route, postings, null, null);
    }
  }

  /** A job that this transaction submits could otherwise begin before its cancellation arrives. */
  private void withdrawUncommitted(Subject subject) {
    Stream<Subject> jobs = subject.isBatch()
        ? IntStream.range(0, Batch.MAX_SIZE).mapToObj(index -> new Subject(subject.id(), index))
        : Stream.of(subject);
    byte[] withdrawal = gateways.postings().encode(new Withdrawal());
    outbox.sendFirst(jobs.map(reader::keyOf)
        .takeWhile(outbox::hasSent)
        .collect(Collectors.toMap(key -> key, _ -> withdrawal)));
  }

  void pause(boolean paused) {
    reader.begin();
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

  private void post(
      Route route, List<Posting> postings, @Nullable String chain, @Nullable String lane) {
    if (route == Route.TRANSACTION) {
      Map<String, byte[]> messages = new LinkedHashMap<>();
      postings.forEach(each ->
          messages.put(reader.keyOf(each.subject()), gateways.postings().encode(each.message())));
      if (chain == null) {
        outbox.send(messages, lane);
      } else {
        outbox.sendInSequence(messages, chain);
      }
    } else if (route == Route.ENTITY) {
      gateways.post(committingEntity().orElseThrow(), name(), postings);
    } else {
      QueueInbox inbox =
          supervisor.entities(QueueInbox.class).get(reader.inboxOfUnit().orElseThrow());
      Map<String, Integer> created = createdBy(postings.getFirst());
      gateways.postings().mails(name(), postings).forEach(mail -> inbox.hold(mail, created));
    }
  }

  /** See {@link QueueInbox#submitted}. */
  private Map<String, Integer> createdBy(Posting posting) {
    return switch (posting.message()) {
      case Opening opening -> Map.of(reader.keyOf(posting.subject()), opening.size());
      case Submission submission ->
        Map.of(reader.keyOf(posting.subject()), submission.placement().isDelayed() ? 1 : 0);
      case SubmissionOnTerms job -> createdBy(new Posting(posting.subject(), job.submission()));
      default -> Map.of();
    };
  }
}
