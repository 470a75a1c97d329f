package io.supervised.lock;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ClusterNode;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.Supervisor;
import io.supervised.lock.Exchange.Ask;
import io.supervised.lock.Exchange.Reply;
import io.supervised.lock.Exchange.Standing;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one node that acquire or release one lock or semaphore. One of them at a time makes an {@link Exchange} for all,
 * because a child can call others while its node starts or stops, which a further thread could not. While any waits, a watch
 * reports the permits that other nodes free. Thread-safe.
 */
final class HoldLine {

  /** How often the last waiter compares the holders with the members, because only a request frees the permits of a departed node. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** An exchange after this silence notices an unreachable child, and does not need the callback threads as the watch does. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final Duration WATCH_TIMEOUT = Duration.ofDays(365);
  private static final int MOST_PER_EXCHANGE = 1_000;

  /** A thread's request to acquire or to release. */
  private final class Request {
    final Condition wake = lock.newCondition();
    final UUID id;

    /** Null for a release. */
    @Nullable
    Ask ask;

    boolean answered;

    /** Whether the child may have given it a permit or a place. */
    boolean known;

    long fence;

    @Nullable
    RuntimeException failure;

    Request(UUID id, @Nullable Ask ask) {
      this.id = id;
      this.ask = ask;
    }

    Ask ask() {
      return requireNonNull(ask);
    }

    void fail(RuntimeException cause) {
      failure = cause;
      leave(this);
      wake.signal();
    }
  }

  private final Supervisor supervisor;
  private final Child<? extends AdmittingChild> child;
  private final int maxWaiters;
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by the lock.
  private final SequencedMap<UUID, Request> waiters = new LinkedHashMap<>();
  private final Set<Request> unanswered = new LinkedHashSet<>();

  /** The ids whose release the child has yet to confirm. */
  private final Set<UUID> ended = new LinkedHashSet<>();

  private List<ClusterNode> occupants = List.of();
  private @Nullable CompletableFuture<?> watch;
  private boolean due;
  private boolean exchanging;
  private boolean failedBefore;
  private long lastExchange;

  HoldLine(Supervisor supervisor, Child<? extends AdmittingChild> child, int maxWaiters) {
    this.supervisor = supervisor;
    this.child = child;
    this.maxWaiters = maxWaiters;
  }

  /**
   * Returns the fence, or 0 if the request has no permit in time. The caller must then release one that has waited.
   *
   * @param patience in nanoseconds; 0 to try once
   * @param abandon must release the request, for which the child may have a permit or a place although this method throws
   */
  long acquire(Ask ask, long patience, Runnable abandon) throws InterruptedException {
    long begun = System.nanoTime();
    Request request = new Request(ask.id(), ask);
    lock.lock();
    try {
      if (patience > 0) {
        waiters.put(request.id, request);
      }
      awaitAnswer(request);
      while (request.fence == 0 && System.nanoTime() - begun < patience) {
        awaitTurn(request, patience - (System.nanoTime() - begun));
      }
      return request.fence;
    } catch (InterruptedException | RuntimeException | Error failed) {
      leave(request);
      if (request.known || exchanging) {
        abandon.run();
      }
      throw failed;
    } finally {
      depart(request);
    }
  }

  /** Has the next exchange release a hold or a place. */
  void end(UUID id) {
    lock.lock();
    try {
      ended.add(id);
    } finally {
      lock.unlock();
    }
  }

  boolean owesReleases() {
    lock.lock();
    try {
      return !ended.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** Blocks until the child has confirmed the release of this id, or with null, of those that {@link #end} has got. */
  void release(@Nullable UUID id) throws InterruptedException {
    Request request = new Request(id == null ? UUID.randomUUID() : id, null);
    lock.lock();
    try {
      if (id != null) {
        ended.add(id);
      }
      awaitAnswer(request);
    } finally {
      depart(request);
    }
  }

  private void awaitAnswer(Request request) throws InterruptedException {
    unanswered.add(request);
    due = true;
    while (!request.answered && request.fence == 0) {
      exchangeOrWait(request, Long.MAX_VALUE);
    }
  }

  private void awaitTurn(Request request, long nanos) throws InterruptedException {
    boolean last = isLastWaiter(request);
    if (last) {
      check();
    }
    exchangeOrWait(request, last ? Math.min(nanos, CHECK_NANOS) : nanos);
  }

  private boolean isLastWaiter(Request request) {
    return !waiters.isEmpty() && waiters.lastEntry().getValue().equals(request);
  }

  @SuppressWarnings("WaitNotInLoop") // the callers loop
  private void exchangeOrWait(Request request, long nanos) throws InterruptedException {
    throwIfFailed(request);
    if (due && !exchanging) {
      exchange();
    } else {
      var _ = request.wake.awaitNanos(nanos);
    }
    throwIfFailed(request);
  }

  private static void throwIfFailed(Request request) {
    if (request.failure != null) {
      throw request.failure;
    }
  }

  /** Takes a request out of the line, and leaves its duties to others. */
  private void leave(Request request) {
    unanswered.remove(request);
    boolean last = isLastWaiter(request);
    if (waiters.remove(request.id, request) && last && !waiters.isEmpty()) {
      waiters.lastEntry().getValue().wake.signal();
    }
  }

  private void depart(Request request) {
    CompletableFuture<?> unused = null;
    try {
      leave(request);
      passOn();
      if (waiters.isEmpty()) {
        unused = watch;
        watch = null;
      }
    } finally {
      lock.unlock();
    }
    if (unused != null) {
      unused.cancel(false);
    }
  }

  /** Wakes a thread for an exchange that is due. */
  private void passOn() {
    if (due && !exchanging) {
      Stream.concat(unanswered.stream(), waiters.values().stream())
          .findFirst()
          .ifPresent(next -> next.wake.signal());
    }
  }

  /** Makes no call unless the child needs one. */
  private void check() {
    long silence = System.nanoTime() - lastExchange;
    boolean watching = watch != null && !watch.isDone();
    if (!exchanging && silence >= CHECK_NANOS) {
      due |= silence >= SILENCE_NANOS
          || (watch != null && !watching)
          || !supervisor.hasQuorum()
          || !supervisor.nodes().containsAll(occupants);
    }
    if (watch == null) {
      watch = child
          .await(AdmittingChild::standing, this::observed, WATCH_TIMEOUT)
          .toCompletableFuture();
    }
  }

  /** Never ends the watch. */
  private boolean observed(Standing standing) {
    lock.lock();
    try {
      learn(standing);
      passOn();
      return false;
    } finally {
      lock.unlock();
    }
  }

  private void learn(Standing standing) {
    occupants = standing.nodes();
    standing.fences().forEach((id, fence) -> {
      Request admitted = waiters.get(id);
      if (admitted != null) {
        admitted.fence = fence;
        admitted.known = true;
        leave(admitted);
        admitted.wake.signal();
      }
    });
    due |= !standing.waiting() && !waiters.isEmpty();
  }

  private void exchange() throws InterruptedException {
    List<Request> carried = unanswered.stream().limit(MOST_PER_EXCHANGE).toList();
    List<Request> candidates = candidates(carried);
    Exchange exchange = describe(carried, candidates);
    List<Request> sent = Stream.concat(carried.stream(), candidates.stream()).toList();
    due = carried.size() < unanswered.size();
    exchanging = true;
    boolean mayHaveRun = false;
    try {
      Reply reply;
      try {
        reply = call(exchange);
      } catch (OutcomeUnknownException lost) {
        mayHaveRun = true;
        reply = call(exchange);
      }
      mayHaveRun = true;
      answered(carried, exchange, reply);
    } catch (RuntimeException failed) {
      mayHaveRun |=
          !(failed instanceof NotExecutedException || failed instanceof IllegalArgumentException);
      due = true;
      Interruptible.throwIfInterrupted(failed);
      failOthers(failed);
      throw failed;
    } finally {
      for (Request request : sent) {
        request.known |= mayHaveRun;
      }
      exchanging = false;
      lastExchange = System.nanoTime();
    }
  }

  private Reply call(Exchange exchange) {
    lock.unlock();
    try {
      return child.call(admitting -> admitting.exchange(exchange));
    } finally {
      lock.lock();
    }
  }

  /** The first waiters, and one more for the ticket of the gap. Those that this exchange leaves without a ticket are omitted. */
  private List<Request> candidates(List<Request> carried) {
    Set<Request> arriving = Set.copyOf(carried);
    return waiters.values().stream()
        .limit(waiters.isEmpty() ? 0 : shownAfter(waiters.firstEntry().getValue()) + 1L)
        .takeWhile(waiter -> waiter.answered || arriving.contains(waiter))
        .toList();
  }

  private static int shownAfter(Request first) {
    return first.ask().permits() + first.ask().waitersKept();
  }

  private Exchange describe(List<Request> carried, List<Request> candidates) {
    int shown =
        candidates.isEmpty() ? 0 : Math.min(candidates.size(), shownAfter(candidates.getFirst()));
    return new Exchange(
        List.copyOf(ended),
        carried.stream()
            .filter(each -> each.ask != null && !waiters.containsKey(each.id))
            .map(Request::ask)
            .toList(),
        candidates.stream().limit(shown).map(Request::ask).toList(),
        shown < candidates.size() ? candidates.getLast().ask().ticket() : Exchange.NEW,
        waiters.size(),
        unanswered.stream().anyMatch(each -> each.ask != null && waiters.containsKey(each.id)));
  }

  private void answered(List<Request> carried, Exchange exchange, Reply reply) {
    failedBefore = false;
    exchange.ended().forEach(ended::remove);
    if (watch != null && watch.isDone()) {
      watch = null;
    }
    int later =
        (int) unanswered.stream().filter(each -> waiters.containsKey(each.id)).count();
    for (Request request : carried) {
      if (unanswered.remove(request)) {
        request.answered = true;
        if (request.ask != null) {
          Ask ask = request.ask;
          request.ask = new Ask(ask.id(), ask.permits(), ask.owner(), reply.ticket());
          request.fence = reply.standing().fences().getOrDefault(request.id, 0L);
          later -= waiters.containsKey(request.id) ? 1 : 0;
        }
        request.wake.signal();
      }
    }
    learn(reply.standing());

    for (Request request : carried.reversed()) {
      if (request.ask != null
          && waiters.containsKey(request.id)
          && (long) waiters.size() - later + reply.otherWaiters() > maxWaiters) {
        request.fail(FencedSemaphores.tooManyWaiters(child.name()));
      }
    }
  }

  /** The first failure may lie in the thread of the leader, such as one whose instance has ended. The second one is that of all. */
  private void failOthers(RuntimeException failure) {
    if (failedBefore) {
      Stream.concat(unanswered.stream(), waiters.values().stream())
          .toList()
          .forEach(each -> each.fail(failure));
    }
    failedBefore = true;
  }
}
