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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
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
    String queue = JobIds.queueIn(letters.getFirst().subject());
    Postings postings = postings();
    List<String> context = postings.context(queue);
    List<Request> requests = letters.stream()
        .map(each -> postings.request(
            JobIds.parse(each.subject()),
            postings.decode(each.message()),
            each.id(),
            context,
            JobQueue.UNLIMITED))
        .toList();
    List<Answer> answers = of(queue).ask(requests);
    List<Letter> early = new ArrayList<>();
    for (int at = 0; at < answers.size(); at++) {
      if (answers.get(at) instanceof Answer.OtherSize other
          && requests.get(at) instanceof Request.Open open) {
        Messages.logBatchNotOpened(Messages.otherBatchSize(
            JobIds.describe(queue, open.subject()), other.size(), open.size()));
      } else if (answers.get(at) == Answer.Plain.UNKNOWN
          && requests.get(at) instanceof Request.Listen) {
        early.add(letters.get(at));
      }
    }
    return early;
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
