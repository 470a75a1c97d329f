package io.supervised.job.owner;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Exchange;
import io.supervised.job.core.Reply;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The link between one node and the owner of one queue. It has at most one {@link Exchange} in flight, which carries all requests
 * and verdicts since the last, so one commit serves many jobs under load. Thread-safe.
 */
public final class QueueLink {

  private static final long AFTER_FAILURE_MILLIS = 200;
  private static final long WHEN_BUSY_MILLIS = 2;

  private final Supervisor supervisor;
  private final String queue;
  private final Waits waits = new Waits(this::send);

  // Guarded by this.
  private final Deque<PendingRequest> requests = new ArrayDeque<>();
  private @Nullable Reporter reporter;
  private boolean exchanging;
  private boolean nudged;

  /** Whether the last report found no queue. Its owner greets no node that it has heard from, so each exchange then has a report. */
  private boolean unknown;

  private boolean closed;
  private long sequence;
  private int failures;
  private @Nullable Throwable lastFailure;

  /** What one exchange carries. */
  private record Round(
      Exchange exchange,
      List<PendingRequest> requests,
      @Nullable Reporter reporter) {}

  public QueueLink(Supervisor supervisor, String queue) {
    this.supervisor = supervisor;
    this.queue = queue;
  }

  public String queue() {
    return queue;
  }

  /** The bytes that the requests of one exchange take, and its notices. */
  int exchangeSize() {
    return Math.min(64 << 10, supervisor.libraryNode().maxStateSize() / 16);
  }

  public synchronized void attach(@Nullable Reporter worker) {
    reporter = worker;
  }

  /** Has an exchange made, although this node has no news. */
  public void nudge() {
    synchronized (this) {
      nudged = true;
    }
    start();
  }

  /** Completes on the thread of the link, with the last view of the subject or {@code UNKNOWN}. Completing it ends the wait. */
  public CompletableFuture<Answer> awaitEnd(Subject subject) {
    return waits.add(subject);
  }

  private CompletableFuture<Answer> send(Request request) {
    CompletableFuture<Answer> answer = enqueue(List.of(request)).getFirst().answer;
    start();
    return answer;
  }

  public synchronized void checkOpen() {
    if (closed) {
      throw OwnerMessages.stopped(queue);
    }
  }

  synchronized List<PendingRequest> enqueue(List<Request> further) {
    checkOpen();
    List<PendingRequest> added = further.stream().map(PendingRequest::new).toList();
    requests.addAll(added);
    return added;
  }

  /** Ends the wait for some requests, and returns the exception for their caller. */
  synchronized SupervisedException giveUp(List<PendingRequest> given, Duration deadline) {
    boolean inDoubt = given.stream()
        .filter(each -> !each.request.isRead())
        .anyMatch(
            each -> each.inFlight || each.inDoubt || each.answer.state() == Future.State.SUCCESS);
    given.forEach(each -> each.answer.cancel(false));
    return inDoubt
        ? OwnerMessages.notConfirmed(queue, lastFailure)
        : OwnerMessages.notAnswered(queue, deadline, lastFailure);
  }

  /** Has exchanges made for as long as any is due, without blocking. */
  public void start() {
    if (claim() && !startInWorker()) {
      Thread.ofVirtual().name("supervised-queue-" + queue).start(() -> exchangeWhile(() -> true));
    }
  }

  /**
   * The same, but on this thread if the worker has none, until a condition ends. A child can call others while its node starts
   * or stops, which a further thread could not.
   */
  public void startOrExchange(BooleanSupplier needed) {
    if (claim() && !startInWorker()) {
      exchangeWhile(needed);
    }
  }

  private synchronized boolean claim() {
    boolean free = !exchanging && !closed;
    exchanging |= free;
    return free;
  }

  private boolean startInWorker() {
    Reporter worker;
    synchronized (this) {
      worker = reporter;
    }
    return worker != null && worker.start(() -> exchangeWhile(worker::isActive));
  }

  private void exchangeWhile(BooleanSupplier needed) {
    long pause = 0;
    while (pause == 0 && needed.getAsBoolean()) {
      Round round = null;
      try {
        round = nextRound();
        if (round == null) {
          return;
        }
        pause = exchange(round) ? 0 : WHEN_BUSY_MILLIS;
      } catch (RuntimeException | Error failure) {
        failed(round, failure);
        pause = AFTER_FAILURE_MILLIS;
      }
    }
    resumeAfter(pause);
  }

  private void resumeAfter(long millis) {
    Thread.ofVirtual().name("supervised-queue-" + queue).start(() -> {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
      synchronized (this) {
        exchanging = false;
      }
      start();
    });
  }

  /** Null if no exchange is due, which ends the exchanges. */
  private synchronized @Nullable Round nextRound() {
    requests.removeIf(each -> each.answer.isDone());
    boolean news = nudged || (reporter != null && reporter.hasNews());
    if (closed || (!news && requests.isEmpty() && !waits.needsExchange())) {
      exchanging = false;
      return null;
    }
    String node = supervisor.localNode().incarnation().toString();
    int size = exchangeSize();
    List<PendingRequest> taken = new ArrayList<>();
    for (int weight = 0;
        weight < size && !requests.isEmpty();
        weight += taken.getLast().request.weight()) {
      taken.add(requests.remove());
      taken.getLast().inFlight = true;
    }
    List<Request> carried = taken.stream().map(each -> each.request).toList();
    // The reply to a submission can then bring its job, in the same commit.
    Reporter reporting = reporter != null
            && (news
                || unknown
                || (reporter.hasRoom()
                    && carried.stream().anyMatch(Request.Submit.class::isInstance)))
        ? reporter
        : null;
    nudged = false;
    unknown = false;
    return new Round(
        new Exchange(node, carried, reporting == null ? null : reporting.report(++sequence, size)),
        taken,
        reporting);
  }

  /** False if the queue was too busy to take anything. */
  private boolean exchange(Round round) {
    Exchange exchange = round.exchange();
    QueueOwner owner = supervisor.entities(QueueOwner.class).get(queue);
    Reply reply;
    try {
      reply = exchange.requests().stream().anyMatch(Request::createsQueue)
          ? owner.exchangeOrCreate(exchange)
          : owner.exchange(exchange);
      Optional.ofNullable(round.reporter()).ifPresent(worker -> worker.answered(reply.work()));
    } catch (NoSuchChildException absent) {
      synchronized (this) {
        unknown = true;
      }
      Optional.ofNullable(round.reporter()).ifPresent(Reporter::queueIsAbsent);
      return answered(
          round,
          new Reply(
              0, exchange.requests().stream().map(Answer::ofEmptyQueue).toList(), List.of(), null),
          true);
    }
    Reply.Work work = reply.work();
    boolean idle = work == null ? round.reporter() == null : !work.more();
    return answered(
        round,
        reply,
        (idle && round.requests().isEmpty())
            || !reply.answers().isEmpty()
            || (work != null && work.notices() + work.grants().size() > 0));
  }

  private boolean answered(Round round, Reply reply, boolean progress) {
    int answers = reply.answers().size();
    synchronized (this) {
      failures = 0;
      lastFailure = null;
      putBack(round.requests().subList(answers, round.requests().size()));
    }
    waits.replied(reply);
    for (int at = 0; at < answers; at++) {
      round.requests().get(at).answer.complete(reply.answers().get(at));
    }
    return progress;
  }

  private void putBack(List<PendingRequest> unanswered) {
    for (PendingRequest each : unanswered.reversed()) {
      each.inFlight = false;
      requests.addFirst(each);
    }
  }

  /** A request is repeated after a lost reply, because that has no further effect. A refusal is passed on unless it is in doubt. */
  private void failed(@Nullable Round round, Throwable failure) {
    boolean refused = failure instanceof NotExecutedException;
    boolean lost = round != null && !refused;
    List<PendingRequest> concerned;
    synchronized (this) {
      OwnerMessages.logUnreachable(queue, ++failures, failure);
      lastFailure = failure;
      if (round != null) {
        round.requests().forEach(each -> each.inDoubt |= lost && !each.request.isRead());
        putBack(round.requests());
      }
      concerned = (round == null ? requests.stream() : round.requests().stream())
          .filter(each ->
              !(failure instanceof SupervisedException && (lost || each.inDoubt || each.patient)))
          .toList();
    }
    waits.replyLost();
    if (round != null && round.reporter() != null) {
      round.reporter().answered(null);
    }
    concerned.forEach(each -> each.answer.completeExceptionally(
        refused ? failure : OwnerMessages.notConfirmed(queue, failure)));
  }

  /** Fails all that waits. */
  public void close() {
    List<PendingRequest> unanswered;
    synchronized (this) {
      closed = true;
      unanswered = List.copyOf(requests);
    }
    unanswered.forEach(each -> each.answer.completeExceptionally(
        each.inDoubt ? OwnerMessages.notConfirmed(queue, null) : OwnerMessages.stopped(queue)));
    waits.failAll(OwnerMessages.stopped(queue));
  }
}
