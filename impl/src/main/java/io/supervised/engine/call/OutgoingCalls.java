package io.supervised.engine.call;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.call.admission.Decision;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.location.WaitingOutboxes;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Delivers the calls of this node to each child in call order, wherever the child runs.
 *
 * <p>Thread-safe, and reentrant: a host on this node may answer while a call is being sent to it. A child has an
 * {@link CallOutbox}, with a lock of its own, while calls to it are in flight.
 */
final class OutgoingCalls {

  private final LocalCallContext local;
  private final ChildLocations cluster;
  private final CallStreams streams;
  private final CallOutcomes outcomes;
  private final CallSweeper sweep;

  private final Map<String, CallOutbox> outboxes = new ConcurrentHashMap<>();
  private final WaitingOutboxes<CallOutbox> waiting = new WaitingOutboxes<>();
  private final CallOutbox.Shared shared;
  private volatile boolean closed;

  /** {@code sweep} runs periodically while it returns true; {@code capacity} limits the calls to one child. */
  OutgoingCalls(LocalCallContext local, CallStreams streams, BooleanSupplier sweep, int capacity) {
    this.local = local;
    this.cluster = local.cluster();
    this.outcomes = local.outcomes();
    this.streams = streams;
    this.sweep = new CallSweeper(local.scheduler(), sweep);
    this.shared = new CallOutbox.Shared(outboxes, waiting, streams, local, capacity);
  }

  /** Whether calls from this node to the child are in flight. */
  boolean has(String child) {
    return outboxes.containsKey(child);
  }

  /** Whether any calls from this node are in flight. */
  boolean hasAny() {
    return !outboxes.isEmpty();
  }

  Stream<String> receivers() {
    return outboxes.keySet().stream();
  }

  Stream<String> oneWayReceivers() {
    return outboxes.values().stream().filter(CallOutbox::hasOneWayCalls).map(CallOutbox::child);
  }

  boolean hasUndelivered() {
    return outboxes.values().stream().anyMatch(CallOutbox::hasUndelivered);
  }

  /** Accepts a call; its outcome is known by its deadline. */
  void add(PendingCall call) {
    if (local.children().isPaused(call.child())) {
      throw CallLog.LOG.restoring(call.child());
    }
    try {
      if (admit(call)) {
        enqueue(call);
      }
    } catch (RuntimeException | Error refused) {
      call.complete(outcomes.withdrawn(call));
      throw refused;
    }
  }

  /** Returns whether a call is admitted, and otherwise refuses it. */
  private boolean admit(PendingCall call) {
    CallOutbox outbox = outboxes.get(call.child());
    int ahead = outbox == null ? 0 : outbox.size();
    Decision decision = local.admission().decide(call, ahead, outboxes.size());
    if (decision == Decision.ADMIT) {
      return true;
    } else if (decision == Decision.LACKS_MEMORY && call.limitsDeliveryOnly()) {
      // The caller of a one-way call sees no outcome.
      throw CallLog.LOG.lacksMemory(call.child(), cluster.nameOf(cluster.self()));
    }
    call.complete(refusal(call, decision));
    return false;
  }

  private Outcome refusal(PendingCall call, Decision decision) {
    String detail = IncomingCalls.detailOf(decision);
    return outcomes.refused(call, cluster.self(), RefusalReason.OVERLOADED, detail);
  }

  private void sendAllowed(PendingCall call) {
    CallOutbox outbox = outboxes.get(call.child());
    if (outbox != null) {
      outbox.onSendingAllowed(call);
    }
  }

  private boolean refuseUnsent(PendingCall call) {
    CallOutbox outbox = outboxes.get(call.child());
    boolean withdrawn = outbox != null && outbox.withdraw(call);
    if (withdrawn) {
      call.complete(refusal(call, Decision.LACKS_TIME));
    }
    return withdrawn;
  }

  private void enqueue(PendingCall call) {
    CallOutbox outbox;
    do {
      if (closed) {
        throw CallLog.LOG.leaving(call.child());
      }
      outbox = outboxes.computeIfAbsent(call.child(), child -> new CallOutbox(child, shared));
    } while (!outbox.add(call));
    if (closed) {
      outbox.failAll(); // close() may have run concurrently
    }
    sweep.schedule();
  }

  /** Withdraws a call; false if it has been sent or has ended. */
  boolean withdraw(PendingCall call) {
    return withdraw(call, outcomes.withdrawn(call));
  }

  /** Ends a call with an outcome; false if it has been sent or has ended. */
  boolean withdraw(PendingCall call, Outcome outcome) {
    CallOutbox outbox = outboxes.get(call.child());
    boolean withdrawn = outbox != null && outbox.withdraw(call);
    if (withdrawn) {
      call.complete(outcome);
    }
    return withdrawn;
  }

  /**
   * Ends expired calls, and calls that cannot be sent because of a restore or a lost quorum. Sends the waiting calls
   * whose turn has come.
   */
  void sweep() {
    local
        .admission()
        .releaseUnsent(
            call -> sendAllowed((PendingCall) call), call -> refuseUnsent((PendingCall) call));
    boolean lost = cluster.hasLostQuorum();
    for (CallOutbox outbox : outboxes.values()) {
      outbox.expire(local.now());
      if (local.children().isPaused(outbox.child())) {
        outbox.failWaiting(call -> true, outcomes::restoring);
      }
      if (lost) {
        outbox.failWaiting(call -> !call.isRepeatable(), outcomes::quorumLost);
      }
    }
    retryEach(waiting.takeDue(), CallOutbox::retryInTurn);
  }

  void expire(String child, long now) {
    CallOutbox outbox = outboxes.get(child);
    if (outbox != null) {
      outbox.expire(now);
    }
  }

  /** Retries the waiting calls to one child. */
  void retry(String child) {
    CallOutbox outbox = outboxes.get(child);
    if (outbox != null) {
      outbox.retry();
    }
  }

  /** Retries the calls that wait for a node. */
  void retry(NodeId host) {
    retryEach(waiting.takeAll(host), CallOutbox::retry);
  }

  /** Each has a task of its own, so that a failure strands no other one outside its line. */
  private static void retryEach(List<CallOutbox> taken, Consumer<CallOutbox> retry) {
    Batch.run(() -> taken.forEach(outbox -> Batch.runAtEnd(() -> retry.accept(outbox))));
  }

  /** Handles a node that runs no more calls; those that it has not answered did not run. */
  void onNodeLeft(NodeId node) {
    streams.avoid(node);
    outboxes.values().forEach(outbox -> outbox.onNodeLeft(node));
  }

  void lost(Collection<NodeId> nodes) {
    streams.forget(nodes);
    outboxes.values().forEach(outbox -> nodes.forEach(outbox::onNodeLost));
  }

  void close() {
    closed = true;
    outboxes.values().forEach(CallOutbox::failAll);
  }
}
