package io.supervised.engine.child;

import io.supervised.engine.ledger.Attempts;
import io.supervised.engine.ledger.Ledger;
import io.supervised.engine.ledger.MessageId;
import io.supervised.engine.ledger.PendingMessage;
import io.supervised.engine.state.PendingWork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Sends the replicated messages of one activation, one at a time for each receiver, and collects the results for the ledger. Thread-safe. */
final class OutboxRelay {
  private final LiveChild child;
  private final NodeDeliveries node;
  private final Runnable onResult;
  private List<PendingMessage> outbox = List.of();

  /** A message is sent again only when the ledger shows other attempts than these. */
  private final Map<MessageId, Attempts> sent = new HashMap<>();

  /** The next message need not wait until the ledger lacks these. */
  private final Set<MessageId> delivered = new HashSet<>();

  private final Map<MessageId, PendingMessage> failed = new HashMap<>();
  private boolean unrecorded;

  OutboxRelay(LiveChild child, NodeDeliveries node, Runnable onResult) {
    this.child = child;
    this.node = node;
    this.onResult = onResult;
  }

  synchronized void update(List<PendingMessage> replicated) {
    outbox = replicated;
    Set<MessageId> present =
        replicated.stream().map(PendingMessage::id).collect(Collectors.toSet());
    sent.keySet().retainAll(present);
    delivered.retainAll(present);
    unrecorded |= !delivered.isEmpty();
  }

  /** The first undelivered message for each receiver, unless it is in flight. */
  private List<PendingMessage> waiting() {
    Set<String> receivers = new HashSet<>();
    List<PendingMessage> waiting = new ArrayList<>();
    for (PendingMessage message : outbox) {
      if (!delivered.contains(message.id())
          && receivers.add(message.receiver())
          && !message.attempts().equals(sent.get(message.id()))) {
        waiting.add(message);
      }
    }
    return waiting;
  }

  /** Returns the messages that the caller must now {@link #send}. */
  synchronized List<PendingMessage> takeDue(long now) {
    List<PendingMessage> due =
        waiting().stream().filter(message -> message.attempts().next() <= now).toList();
    due.forEach(message -> sent.put(message.id(), message.attempts()));
    return due;
  }

  synchronized long nextAttempt() {
    return waiting().stream()
        .mapToLong(message -> message.attempts().next())
        .min()
        .orElse(PendingWork.NEVER);
  }

  void send(PendingMessage message) {
    var unused = node.transport().deliver(message).whenComplete((nothing, failure) -> {
      PendingMessage retry = failure != null && child.isRunning()
          ? child.ledger().afterFailure(message, failure)
          : null;
      synchronized (this) {
        unrecorded = true;
        if (failure == null) {
          delivered.add(message.id());
        } else if (retry != null) {
          failed.put(message.id(), retry);
        }
      }
      onResult.run();
    });
  }

  synchronized boolean hasResults() {
    return unrecorded;
  }

  /** Returns the change that enters the results so far in the ledger. */
  synchronized UnaryOperator<Ledger> takeResults() {
    Set<MessageId> done = Set.copyOf(delivered);
    Map<MessageId, PendingMessage> retries = Map.copyOf(failed);
    failed.clear();
    unrecorded = false;
    return ledger -> ledger
        .remove(message -> done.contains(message.id()))
        .map(message -> retries.getOrDefault(message.id(), message));
  }

  /** Makes a last attempt for the messages of a terminated child. A failure drops the rest for that receiver. */
  void drain(List<PendingMessage> last) {
    Map<String, List<PendingMessage>> byReceiver;
    synchronized (this) {
      byReceiver = last.stream()
          .filter(message -> !delivered.contains(message.id()))
          .collect(Collectors.groupingBy(PendingMessage::receiver));
    }
    byReceiver.values().forEach(messages -> drain(messages, 0));
  }

  private void drain(List<PendingMessage> messages, int next) {
    var unused = node.transport().deliver(messages.get(next)).whenComplete((nothing, failure) -> {
      if (failure != null) {
        node.droppedMessages().add(child.plan().name(), (long) messages.size() - next);
      } else if (next + 1 < messages.size()) {
        drain(messages, next + 1);
      }
    });
  }
}
