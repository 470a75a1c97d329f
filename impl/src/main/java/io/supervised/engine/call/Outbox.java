package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.StartFailure;
import io.supervised.engine.core.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Queues the calls of this node to one child in call order, wherever the child runs.
 *
 * <p>Calls are pipelined to one host as a stream. When the host refuses a call because the child is not there, it also
 * refuses the rest of the stream. Once all calls of the stream are accounted for, the refused ones are resent to the
 * current host as a new stream. Therefore no call overtakes another, and a call that may have run is resent only if the
 * child can recognize the duplicate.
 *
 * <p>Thread-safe, and reentrant: a host on this node may answer while a call is being sent to it.
 */
final class Outbox {

  private static final int MAX_BACKOFF_MILLIS = 20;
  private static final int PROBE_MILLIS = 50;

  private final String child;
  private final int capacity;
  private final CallTransport transport;
  private final LongSupplier numbers;

  private final NavigableMap<Long, PendingCall> waiting = new TreeMap<>();
  private final NavigableMap<Long, PendingCall> sent = new TreeMap<>();
  private @Nullable NodeId host; // of the stream, if there is one
  private long stream;
  private boolean broken;
  private boolean probing; // one call at a time, until the host runs or keeps one
  private boolean backingOff;
  private int backoffMillis = 1;
  private boolean retired;
  private Optional<StartFailure> startFailure = Optional.empty(); // as reported in this stream

  /**
   * An outbox for the calls to one child.
   *
   * @param numbers supplies increasing numbers for calls and streams
   */
  Outbox(String child, int capacity, CallTransport transport, LongSupplier numbers) {
    this.child = child;
    this.capacity = capacity;
    this.transport = transport;
    this.numbers = numbers;
  }

  String child() {
    return child;
  }

  /** The result of adding a call. */
  enum AddResult {
    ACCEPTED,
    FULL,
    /** The outbox is retired; the caller must create a new one. */
    RETIRED
  }

  synchronized AddResult add(PendingCall call) {
    if (retired) {
      return AddResult.RETIRED;
    }
    if (waiting.size() + sent.size() >= capacity) {
      return AddResult.FULL;
    }
    waiting.put(numbers.getAsLong(), call);
    flush();
    return AddResult.ACCEPTED;
  }

  /** Retries the waiting calls after a change that may allow them to be sent. */
  synchronized void retry() {
    backingOff = false;
    flush();
  }

  private void flush() {
    assert Thread.holdsLock(this);
    while (!waiting.isEmpty() && !broken && !backingOff && !(probing && !sent.isEmpty())) {
      if (sent.isEmpty() && !beginStream()) {
        backOff();
        return;
      }
      Map.Entry<Long, PendingCall> next = waiting.pollFirstEntry();
      long number = next.getKey();
      PendingCall call = next.getValue();
      CallId id = new CallId(stream, number);
      sent.put(number, call);
      call.markSent(requireNonNull(host), id);
      if (!transport.send(requireNonNull(host), id, call)) {
        sent.remove(number);
        requeue(number, call);
        backOff();
      } else if (probing) {
        transport.schedule(PROBE_MILLIS, () -> endProbing(id));
      }
    }
  }

  /**
   * Ends probing if the call has not been refused yet: it may run for a long time, and may be waiting for later calls.
   */
  private synchronized void endProbing(CallId id) {
    if (id.stream() == stream && sent.containsKey(id.number())) {
      probing = false;
      flush();
    }
  }

  private void requeue(long number, PendingCall call) {
    call.markUnsent();
    waiting.put(number, call);
  }

  private boolean beginStream() {
    NodeId next = transport.hostOf(child);
    if (next == null) {
      return false;
    }
    if (!next.equals(host)) {
      endStream();
      host = next;
      stream = numbers.getAsLong();
      transport.registerStream(stream, this);
    }
    return true;
  }

  private void endStream() {
    if (host != null) {
      host = null;
      transport.unregisterStream(stream);
    }
  }

  private void backOff() {
    if (!backingOff) {
      backingOff = true;
      transport.schedule(backoffMillis, this::retry);
      backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
    }
  }

  /** A call that was sent and has not ended. */
  synchronized @Nullable PendingCall find(CallId id) {
    return id.stream() == stream ? sent.get(id.number()) : null;
  }

  /** Ends a call that the host has run or has refused permanently. */
  void answered(CallId id, Function<PendingCall, Outcome> outcome) {
    PendingCall call;
    synchronized (this) {
      call = id.stream() == stream ? sent.remove(id.number()) : null;
      if (call != null) {
        backoffMillis = 1;
        probing = false;
        advanceStream();
      }
    }
    if (call != null) {
      call.complete(outcome.apply(call));
    }
  }

  /** Records the start failure that the host has reported with a refusal, if any. */
  synchronized void recordStartFailure(CallId id, Optional<StartFailure> failure) {
    if (id.stream() == stream && failure.isPresent()) {
      startFailure = failure;
    }
  }

  /** Ends the calls for which a start on demand has failed. */
  private void endAfterFailedStart(NodeId refusing) {
    Optional<StartFailure> failure = startFailure;
    startFailure = Optional.empty();
    List<PendingCall> failed = new ArrayList<>();
    waiting
        .values()
        .removeIf(call -> call.failsAfterRefusal(refusing, failure) && failed.add(call));
    if (!failed.isEmpty()) { // not under the lock
      transport.schedule(
          0, () -> failed.forEach(call -> call.complete(transport.timeoutOutcome(call, null))));
    }
  }

  /**
   * Requeues a call that the host has refused temporarily: the child may be elsewhere, or about to start there.
   *
   * @return false if the call belongs to an earlier stream
   */
  synchronized boolean refused(CallId id) {
    if (id.stream() != stream || host == null) {
      return false;
    }
    PendingCall call = sent.remove(id.number());
    if (call != null) {
      requeue(id.number(), call);
    }
    broken = true;
    advanceStream();
    return true;
  }

  /** Sends a call again that may have run; false if it has no identity. */
  synchronized boolean repeat(CallId id) {
    PendingCall call = find(id);
    return call != null && call.prepareRepeat() && refused(id);
  }

  /** Handles a node that runs no more calls: its unanswered calls are sent to the next host. */
  synchronized void onNodeLeft(NodeId node) {
    if (node.equals(host)) {
      sent.forEach(this::requeue);
      sent.clear();
      broken = false;
      probing = true;
      endStream();
      flush();
    }
  }

  /** Handles the end of an incarnation: the calls sent to it may have run. */
  void onNodeLost(NodeId node) {
    List<PendingCall> calls;
    synchronized (this) {
      if (!node.equals(host)) {
        return;
      }
      calls = new ArrayList<>();
      sent.forEach((number, call) -> {
        if (call.prepareRepeat()) {
          requeue(number, call);
        } else {
          calls.add(call);
        }
      });
      sent.clear();
      broken = false;
      endStream();
      flush();
      retireIfEmpty();
    }
    calls.forEach(call -> call.complete(transport.nodeLostOutcome(call, node)));
  }

  /** Ends the calls whose deadline has expired. */
  void expire(long now) {
    List<Runnable> completions = new ArrayList<>();
    synchronized (this) {
      NodeId at = host;
      expire(waiting, now, call -> transport.timeoutOutcome(call, null), completions);
      if (expire(sent, now, call -> transport.timeoutOutcome(call, at), completions)) {
        advanceStream();
      }
      retireIfEmpty();
    }
    completions.forEach(Runnable::run);
  }

  private boolean expire(
      NavigableMap<Long, PendingCall> calls,
      long now,
      Function<PendingCall, Outcome> outcome,
      List<Runnable> completions) {
    return calls.values().removeIf(call -> {
      boolean late = call.isExpired(now, broken);
      if (late) {
        completions.add(() -> call.complete(outcome.apply(call)));
      }
      return late;
    });
  }

  synchronized int sentCount() {
    return sent.size();
  }

  synchronized boolean hasOneWayCalls() {
    return Stream.concat(waiting.values().stream(), sent.values().stream())
        .anyMatch(PendingCall::limitsDeliveryOnly);
  }

  /** Whether a one-way call without a deadline has yet to reach a mailbox. */
  synchronized boolean hasUndelivered() {
    return Stream.concat(
            waiting.values().stream(), probing || broken ? sent.values().stream() : Stream.empty())
        .anyMatch(PendingCall::limitsDeliveryOnly);
  }

  /** Ends the calls that were not sent. */
  void failWaiting(Function<PendingCall, Outcome> outcome) {
    failWaiting(call -> true, outcome);
  }

  void failWaiting(Predicate<PendingCall> filter, Function<PendingCall, Outcome> outcome) {
    List<PendingCall> calls = new ArrayList<>();
    synchronized (this) {
      waiting.values().removeIf(call -> filter.test(call) && calls.add(call));
      retireIfEmpty();
    }
    calls.forEach(call -> call.complete(outcome.apply(call)));
  }

  /** Ends the calls that were sent, regardless of their outcome on the host. */
  void failSent(Function<PendingCall, Outcome> outcome) {
    List<PendingCall> calls;
    synchronized (this) {
      calls = new ArrayList<>(sent.values());
      sent.clear();
      retireIfEmpty();
    }
    calls.forEach(call -> call.complete(outcome.apply(call)));
  }

  /** Withdraws a call, unless it has been sent. */
  synchronized boolean withdraw(PendingCall call) {
    boolean found = waiting.values().remove(call);
    retireIfEmpty();
    return found;
  }

  /** Updates the stream after a call is answered, refused or expired. A broken stream ends with its last call. */
  private void advanceStream() {
    assert Thread.holdsLock(this);
    if (sent.isEmpty() && broken) {
      NodeId refusing = requireNonNull(host);
      broken = false;
      probing = true;
      endStream();
      transport.sendSettled(refusing, stream);
      endAfterFailedStart(refusing);
      if (refusing.equals(transport.hostOf(child))) {
        backoffMillis = transport.isStartingHere(child) ? MAX_BACKOFF_MILLIS : backoffMillis;
        backOff();
      }
    }
    flush();
    retireIfEmpty();
  }

  private void retireIfEmpty() {
    assert Thread.holdsLock(this);
    if (waiting.isEmpty() && sent.isEmpty() && !retired) {
      retired = true;
      endStream();
      transport.removeOutbox(this);
    }
  }
}
