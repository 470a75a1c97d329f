package io.supervised.engine.child.delivery;

import io.supervised.engine.base.limit.Threshold;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.ledger.Attempts;
import io.supervised.engine.child.ledger.Backlog;
import io.supervised.engine.child.ledger.MessageId;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.Route;
import io.supervised.event.EntityEnded;
import io.supervised.event.EventDelivery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends the replicated messages and durable events of one activation, one at a time for each receiver, and enters the results in the ledger. Thread-safe. */
final class OutboxRelay {

  /** Bounds the work of one poll, and the burst of a large fan-out. */
  private static final int MAX_RECEIVERS = 128;

  /** An observer has no deadline, so one that runs for this long is reported. */
  private static final long SLOW_OBSERVER_MILLIS = 60_000;

  private final HostedChild child;
  private final ChildLedger ledger;
  private final NodeDeliveries node;
  private final Runnable onResult;

  /** The last attempt for each receiver, until the ledger has its result. */
  private final Map<String, Attempt> attempts = new HashMap<>();

  private final List<Attempt> unrecorded = new ArrayList<>();

  /** Whether another node may still be running an observer for an event that this activation has inherited. */
  private volatile boolean mayOverlap;

  private static final class Attempt {
    final PendingMessage message;
    boolean delivered;

    @Nullable
    Attempts failed;

    Attempt(PendingMessage message) {
      this.message = message;
    }
  }

  OutboxRelay(HostedChild child, ChildLedger ledger, NodeDeliveries node, Runnable onResult) {
    this.child = child;
    this.ledger = ledger;
    this.node = node;
    this.onResult = onResult;
    this.mayOverlap = ledger.current().hasEvents();
  }

  /** Sends what the replicated backlog has released. A message need not wait until the ledger lacks the previous one. */
  void sendReleased(Backlog replicated) {
    List<Attempt> begun = new ArrayList<>();
    synchronized (this) {
      Backlog latest = ledger.current().backlog();
      Iterator<PendingMessage> heads =
          replicated.heads(0).takeWhile(PendingMessage::isReleased).iterator();
      while (heads.hasNext()) {
        String receiver = heads.next().receiver();
        Attempt last = attempts.get(receiver);
        if (last == null && attempts.size() >= Threshold.CONCURRENT_RECEIVERS.or(MAX_RECEIVERS)) {
          break;
        } else if (last == null || last.delivered) {
          latest
              .nextTo(receiver, last == null ? null : last.message)
              .filter(next -> next.isReleased() && isIn(replicated, next))
              .map(Attempt::new)
              .ifPresent(attempt -> {
                attempts.put(receiver, attempt);
                begun.add(attempt);
              });
        }
      }
    }
    begun.forEach(this::send);
  }

  private static boolean isIn(Backlog backlog, PendingMessage message) {
    return backlog
        .current(message)
        .map(PendingMessage::attempts)
        .equals(Optional.of(message.attempts()));
  }

  private void send(Attempt attempt) {
    long begun = node.clock().millis();
    BooleanSupplier wanted = () -> continues() && child.hasRunPermit();
    var _ = deliver(attempt.message, wanted).whenComplete((nothing, failure) -> {
      if (failure != null && !continues()) {
        return;
      }
      Attempts failed = failure == null
          ? null
          : ledger.failures().ofAttempt(attempt.message, failure, begun).orElse(null);
      synchronized (this) {
        attempt.delivered = failed == null;
        attempt.failed = failed;
        unrecorded.add(attempt);
      }
      onResult.run();
    });
  }

  private boolean continues() {
    return child.isRunning() && !child.hasLostLease() && !node.observerTurns().isClosed();
  }

  /** An event that is no longer wanted when its turn comes fails: the next activation has it too, and may have delivered later ones. */
  private CompletionStage<?> deliver(PendingMessage message, BooleanSupplier wanted) {
    if (!(message.route() instanceof Route.ToObservers route)) {
      return node.transport().deliver(message);
    }
    Runnable notification = () -> {
      if (!wanted.getAsBoolean()) {
        throw new CancellationException();
      }
      notifyObservers(message, route);
    };
    String name = child.plan().name();
    ObserverTurns turns = node.observerTurns();
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    Executor slots = node.threads.background().executor(node.laneOf(child.bean()));
    Runnable turn = () -> turns.take(
        name,
        message.id(),
        () -> turns.runInterruptibly(notification, node.threads),
        slots,
        outcome);
    if (mayOverlap) {
      turns.afterOtherNodes(name, wanted, node.threads, () -> {
        mayOverlap = !wanted.getAsBoolean();
        turn.run();
      });
    } else {
      turn.run();
    }
    return outcome;
  }

  private void notifyObservers(PendingMessage stored, Route.ToObservers route) {
    MessageId id = stored.id();
    String name = child.plan().name();
    EventDelivery delivery = new EventDelivery(
        id.stream() + "-" + id.sequence(),
        name,
        Instant.ofEpochMilli(stored.time()),
        stored.eventNumber(),
        stored.attempts().failures() + 1);
    Object event = node.readEvent(child, stored.payload(), route.tags());
    Future<?> report = node.threads.schedule(() -> node.delayed.add(name, 1), SLOW_OBSERVER_MILLIS);
    Runnable observers = () -> node.observers()
        .of(event, route.tags())
        .forEach(observer -> observer.action().accept(event, delivery));
    try {
      if (event instanceof EntityEnded ended) {
        new EndedEntity(child, stored, ended).observe(observers);
      } else {
        observers.run();
      }
    } finally {
      report.cancel(false);
    }
  }

  synchronized boolean hasResults() {
    return !unrecorded.isEmpty();
  }

  /** Passes the results so far to the recorder, and releases the retries that are due. */
  <T> T record(long now, Function<UnaryOperator<Backlog>, T> recorder) {
    List<Attempt> ended;
    synchronized (this) {
      ended = List.copyOf(unrecorded);
    }
    T commit = recorder.apply(backlog -> withDueReleased(withResults(backlog, ended), now));
    synchronized (this) {
      unrecorded.subList(0, ended.size()).clear();
      ended.forEach(attempt -> attempts.remove(attempt.message.receiver(), attempt));
    }
    return commit;
  }

  private static Backlog withResults(Backlog before, List<Attempt> ended) {
    Backlog backlog = before;
    for (Attempt attempt : ended) {
      Attempts failed = attempt.failed;
      backlog = failed == null
          ? backlog.remove(attempt.message.label())
          : backlog.update(attempt.message, message -> message.with(failed));
    }
    return backlog;
  }

  private static Backlog withDueReleased(Backlog backlog, long now) {
    return backlog.updateAll(
        backlog.heads(Attempts.RELEASED + 1).takeWhile(head -> head.nextAttempt() <= now),
        head -> head.with(head.attempts().at(Attempts.RELEASED)));
  }

  /** Makes a last attempt for the messages of a terminated child. A failure drops the rest for that receiver. */
  void drain(Backlog saved) {
    Backlog last;
    synchronized (this) {
      last = withResults(saved, unrecorded);
    }
    List<PendingMessage> queued =
        last.all().stream().filter(PendingMessage::isQueued).toList();
    node.dropped(child.plan().name(), last.outgoing() - queued.size());
    queued.stream()
        .collect(Collectors.groupingBy(PendingMessage::receiver))
        .values()
        .forEach(messages -> drain(messages, 0));
  }

  private void drain(List<PendingMessage> messages, int next) {
    var _ = deliver(messages.get(next), () -> true).whenComplete((nothing, failure) -> {
      if (failure != null) {
        node.dropped(child.plan().name(), messages.size() - next);
      } else if (next + 1 < messages.size()) {
        drain(messages, next + 1);
      }
    });
  }
}
