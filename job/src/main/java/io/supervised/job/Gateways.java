package io.supervised.job;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Letter;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.QueueOwner;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** <b>Internal:</b> the ways of this node to all queues. It needs no handler. Thread-safe. */
@ApplicationScoped
public class Gateways implements QueueOwner.Retention {

  /** The inboxes of a queue. A sender always uses the same, which keeps its requests in order. */
  private static final int INBOXES = 16;

  @Inject
  Supervisor supervisor;

  private final Map<String, QueueGateway> queues = new ConcurrentHashMap<>();

  /** For the container. */
  public Gateways() {}

  QueueGateway of(String queue) {
    return queues.computeIfAbsent(queue, _ -> new QueueGateway(supervisor, queue));
  }

  /** Empty if this node has never used the queue. */
  Optional<QueueGateway> ifUsed(String queue) {
    return Optional.ofNullable(queues.get(queue));
  }

  Postings postings() {
    return new Postings(supervisor);
  }

  /** The queues that have had a job, by name. Blocks. */
  Set<String> names() {
    return Stream.concat(
            supervisor.entities(QueueOwner.class).ids(),
            supervisor.entities(QueueEntity.class).ids())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Has a request carried out if, and after, the running call of an entity commits. */
  void post(ChildContext sender, String queue, Subject subject, Object message) {
    post(sender, queue, List.of(new Postings.Posting(subject, message)));
  }

  void post(ChildContext sender, String queue, List<Postings.Posting> postings) {
    Child<QueueInbox> inbox = supervisor
        .entities(QueueInbox.class)
        .child(queue + "/" + Math.floorMod(sender.name().hashCode(), INBOXES));
    postings().mails(queue, postings).forEach(mail -> sender.sendReliably(inbox, mail));
  }

  /**
   * Carries out committed requests, in the context of this thread. The capacity does not apply, because a committed request is never
   * refused. Blocks.
   *
   * @return those with a callback whose subject does not exist
   */
  List<Letter> deliver(List<Letter> letters) {
    List<Request> requests = requestsIn(letters);
    List<Answer> answers = carryOut(JobIds.queueIn(letters.getFirst().subject()), requests);
    return IntStream.range(0, letters.size())
        .filter(at ->
            answers.get(at) == Answer.Plain.UNKNOWN && requests.get(at) instanceof Request.Listen)
        .mapToObj(letters::get)
        .toList();
  }

  /** The requests get the context of this thread. All letters must be for one queue. */
  List<Request> requestsIn(List<Letter> letters) {
    Postings postings = postings();
    List<String> context = postings.context(JobIds.queueIn(letters.getFirst().subject()));
    return letters.stream()
        .map(each -> postings.request(
            JobIds.parse(each.subject()),
            postings.decode(each.message()),
            each.id(),
            context,
            JobQueue.UNLIMITED))
        .toList();
  }

  /** No caller waits for a committed request, so a refusal is logged. */
  List<Answer> carryOut(String queue, List<Request> committed) {
    List<Answer> answers = of(queue).ask(committed);
    for (int at = 0; at < answers.size(); at++) {
      if (answers.get(at) instanceof Answer.OtherSize other
          && committed.get(at) instanceof Request.Open open) {
        Messages.logBatchNotOpened(Messages.otherBatchSize(
            JobIds.describe(queue, open.subject()), other.size(), open.size()));
      }
    }
    return answers;
  }

  /** The key that sets it is that of the entities of the earlier format. */
  @Override
  public Duration ofEndedJobs() {
    return supervisor.libraryNode().expireAfter(JobEntity.class).orElseThrow();
  }

  @PreDestroy
  void close() {
    queues.values().forEach(queue -> queue.link().close());
  }
}
