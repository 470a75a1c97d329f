package io.supervised.job.owner;

import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Makes requests to a queue, and blocks until it has answered. A large value is written to a page of its own first, so that it
 * takes no room in the commits of the queue. Thread-safe.
 */
public final class QueueRequests {

  /** The requests of one caller that wait at once, so that a large batch does not hold up the others. */
  private static final int WINDOW = 400;

  private final Supervisor supervisor;
  private final QueueLink link;
  private final EntityPages pages;

  public QueueRequests(Supervisor supervisor, QueueLink link) {
    this.supervisor = supervisor;
    this.link = link;
    this.pages = new EntityPages(supervisor, link.queue());
  }

  public EntityPages pages() {
    return pages;
  }

  /** Throws as a call does. */
  public Answer ask(Request request) {
    return ask(List.of(request)).getFirst();
  }

  /** The queue takes them in their order. After an exception, it may have taken the first ones. */
  public List<Answer> ask(List<? extends Request> requests) {
    List<Answer> answers = new ArrayList<>();
    while (answers.size() < requests.size()) {
      List<Request> window = new ArrayList<>();
      for (Request request :
          requests.subList(answers.size(), Math.min(requests.size(), answers.size() + WINDOW))) {
        Value value = request.value();
        window.add(value == null || !isLarge(value) ? request : request.with(store(value)));
        if (value != null && isLarge(value)) {
          break; // it is repeated if its page has been reserved for too long, and no request may
          // overtake it
        }
      }
      await(window).stream()
          .filter(answer -> answer != Answer.Plain.STALE_PAGE)
          .forEach(answers::add);
    }
    return answers;
  }

  private boolean isLarge(Value value) {
    return value.bytes().length > link.exchangeSize() / 4;
  }

  /** Returns the value itself unless it is large. */
  public Value store(Value value) {
    if (!isLarge(value)) {
      return value;
    }
    long page = ((Answer.PageNumber) ask(new Request.ReservePage())).page();
    pages.write(EntityPages.nameOfValue(page), value.bytes());
    return Value.onPage(page);
  }

  private List<Answer> await(List<Request> window) {
    Duration deadline = supervisor.libraryNode().callDeadline();
    long end = System.nanoTime() + TimeUnit.NANOSECONDS.convert(deadline);
    List<PendingRequest> pending = link.enqueue(window);
    // A latch, because a worker of a fork-join pool would run other tasks in get().
    CountDownLatch unanswered = new CountDownLatch(pending.size());
    for (PendingRequest each : pending) {
      var _ = each.answer.whenComplete((_, _) -> unanswered.countDown());
    }
    if (supervisor.isInUnitOfWork() || supervisor.currentActivation().isEmpty()) {
      link.start();
    } else {
      link.startOrExchange(() -> unanswered.getCount() > 0 && System.nanoTime() - end < 0);
    }
    try {
      if (!unanswered.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        throw link.giveUp(pending, deadline);
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw link.giveUp(pending, deadline);
    }
    return pending.stream().map(each -> answerOf(each.answer)).toList();
  }

  private static Answer answerOf(CompletableFuture<Answer> done) {
    if (done.isCompletedExceptionally()) {
      throw (RuntimeException) done.exceptionNow();
    }
    return done.resultNow();
  }
}
