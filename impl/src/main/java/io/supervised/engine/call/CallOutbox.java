package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.location.WaitingOutboxes;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.core.member.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of this node to one child that are in flight, by their numbers. Thread-safe.
 *
 * <p>Calls are pipelined to one host as a stream. When the host refuses a call because the child is not there, it also
 * refuses the rest of the stream. Once all calls of the stream are accounted for, the refused ones are resent to the
 * current host as a new stream. Therefore no call overtakes another, and a call that may have run is resent only if the
 * child can recognize the duplicate.
 *
 * <p>Under overload, the admission keeps calls unsent. A call that it allows to be sent takes the earlier ones along.
 */
final class CallOutbox {
  /** From its last delay on, the sweep retries the outbox. */
  private static final Backoff BACKOFF = new Backoff(1, CallSweeper.INTERVAL_MILLIS);

  private static final int PROBE_MILLIS = 50;

  private final Shared shared;
  private final String child;
  private final NavigableMap<Long, PendingCall> waiting = new TreeMap<>();
  private final NavigableMap<Long, PendingCall> sent = new TreeMap<>();
  private @Nullable NodeId host; // of the stream, if there is one
  private long stream;
  private long lastDetached; // the callers of all calls with greater numbers are waiting
  private boolean broken;
  private boolean probing; // one call at a time, until the host runs or keeps one
  private boolean backingOff;
  private @Nullable NodeId awaited; // the host in whose line it last was
  private boolean inTurn; // the sweep has retried it, and no call has been answered since
  private long lastAllowed; // no call with a greater number may be sent yet
  private long earliestExpiry;
  private OptionalLong probedAt = OptionalLong.empty(); // while the probe has no timer
  private long backoffMillis = BACKOFF.millis();
  private boolean retired;
  private Optional<StartFailure> startFailure = Optional.empty(); // as reported in this stream

  /**
   * What the outboxes of a node have in common. Most calls allocate an outbox, so it holds these in one field.
   *
   * @param outboxes by child; an outbox removes itself when it retires
   * @param capacity the maximum number of calls in one outbox, which only units of work that hold locks exceed
   */
  record Shared(
      Map<String, CallOutbox> outboxes,
      WaitingOutboxes<CallOutbox> waiting,
      CallStreams streams,
      LocalCallContext local,
      int capacity) {}

  CallOutbox(String child, Shared shared) {
    this.child = child;
    this.shared = shared;
  }

  String child() {
    return child;
  }

  synchronized int size() {
    return waiting.size() + sent.size();
  }

  /** Returns false if the outbox is retired, so that the call needs a new one. */
  synchronized boolean add(PendingCall call) {
    if (retired) {
      return false;
    } else if (size() >= shared.capacity && !call.kind().holdsLocks()) {
      throw CallLog.LOG.tooManyInFlight(child, shared.capacity);
    }
    long number = shared.streams.nextNumber();
    lastDetached = call.asynchronous ? number : lastDetached;
    call.number = number;
    lastAllowed = call.isSendingAllowed() ? number : lastAllowed;
    if (size() == 0 || call.earliestExpiry() - earliestExpiry < 0) {
      earliestExpiry = call.earliestExpiry();
    }
    if (waiting.isEmpty() && number == lastAllowed && prepareSend()) {
      transmit(number, call);
    } else {
      waiting.put(number, call);
    }
    flush();
    return true;
  }

  /** Sends a call that the admission has kept unsent. */
  synchronized void onSendingAllowed(PendingCall call) {
    lastAllowed = Math.max(lastAllowed, call.number);
    flush();
  }

  /** Retries the waiting calls after a change that may allow them to be sent. */
  synchronized void retry() {
    endBackoff();
    flush();
  }

  /** Retries the waiting calls when it is their turn among the {@link WaitingOutboxes}. */
  synchronized void retryInTurn() {
    if (backingOff) {
      inTurn = Objects.equals(awaited, shared.streams.hostOf(child));
      if (!inTurn) {
        shared.waiting.onSuccess(awaited);
      }
      retry();
    }
  }

  private void flush() {
    assert Thread.holdsLock(this);
    while (!waiting.isEmpty() && waiting.firstKey() <= lastAllowed && prepareSend()) {
      Map.Entry<Long, PendingCall> next = waiting.pollFirstEntry();
      transmit(next.getKey(), next.getValue());
    }
  }

  /** Returns whether the next call may be sent now, and begins a stream for it if needed. */
  private boolean prepareSend() {
    if (broken || backingOff) {
      return false;
    } else if (probing && !sent.isEmpty()) {
      limitProbe();
      return false;
    } else if (sent.isEmpty() && !beginStream()) {
      backOff(null, true);
      return false;
    }
    return true;
  }

  private void transmit(long number, PendingCall call) {
    assert !retired && (waiting.isEmpty() || number < waiting.firstKey());
    NodeId to = requireNonNull(host);
    CallId id = new CallId(stream, number);
    sent.put(number, call);
    call.markSent(shared.local.cluster().self(), to, id);
    boolean expectMore = sent.size() > 1 || shared.outboxes.size() > 1;
    if (!shared.streams.send(to, id, call, sent.firstKey() > lastDetached, expectMore)) {
      sent.remove(number);
      requeue(number, call);
      backOff(to, true);
    } else if (probing) {
      probedAt = OptionalLong.of(shared.local.now());
    }
  }

  /** Only a probe for which another call waits needs a timer. */
  private void limitProbe() {
    if (probedAt.isPresent()) {
      long age = TimeUnit.NANOSECONDS.toMillis(shared.local.now() - probedAt.getAsLong());
      CallId probe = new CallId(stream, sent.firstKey());
      probedAt = OptionalLong.empty();
      shared.local.scheduler().after(Math.max(0, PROBE_MILLIS - age), () -> endProbing(probe));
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
    NodeId next = shared.streams.hostOf(child);
    if (next == null) {
      return false;
    }
    if (!next.equals(host)) {
      endStream();
      host = next;
      stream = shared.streams.begin(this);
    }
    return true;
  }

  private void endStream() {
    if (host != null) {
      host = null;
      shared.streams.end(stream);
    }
  }

  /**
   * Waits in the line of a host, which is null if the child has none.
   *
   * @param soon whether the first retries come before the next sweep, unless many outboxes wait
   */
  private void backOff(@Nullable NodeId next, boolean soon) {
    if (backingOff) {
      return;
    }
    backingOff = true;
    awaited = next;
    if (shared.waiting.add(next, this) && soon && backoffMillis < CallSweeper.INTERVAL_MILLIS) {
      shared.local.scheduler().after(backoffMillis, this::retry);
      backoffMillis = BACKOFF.following(backoffMillis);
    }
  }

  private void endBackoff() {
    if (backingOff) {
      backingOff = false;
      shared.waiting.remove(awaited, this);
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
        backoffMillis = BACKOFF.millis();
        probing = false;
        if (inTurn) {
          inTurn = false;
          shared.waiting.onSuccess(awaited);
        }
        advanceStream();
      }
    }
    if (call != null) {
      call.complete(outcome.apply(call));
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
      shared
          .local
          .scheduler()
          .after(
              0,
              () -> failed.forEach(
                  call -> call.complete(shared.local.outcomes().timedOut(call, null))));
    }
  }

  /**
   * Requeues a call that the host has refused temporarily: the child may be elsewhere, or about to start there.
   *
   * @return false if the call belongs to an earlier stream
   */
  synchronized boolean refused(CallId id, String detail) {
    if (id.stream() != stream || host == null) {
      return false;
    }
    startFailure = StartFailure.parse(detail).or(() -> startFailure);
    PendingCall call = sent.remove(id.number());
    if (call != null) {
      if (detail.equals(IncomingCalls.FROM_MAILBOX)) {
        call.markAccepted();
      }
      requeue(id.number(), call);
    }
    broken = true;
    advanceStream();
    return true;
  }

  /** Sends a call again that may have run; false if it has no identity. */
  synchronized boolean repeat(CallId id) {
    PendingCall call = find(id);
    return call != null && call.prepareRepeat() && refused(id, "");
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
    calls.forEach(call -> call.complete(shared.local.outcomes().nodeLost(call, node)));
  }

  /** Ends the calls whose deadline has expired, and those that a broken stream may await in vain. */
  void expire(long now) {
    List<Runnable> completions;
    synchronized (this) {
      if (!broken && now - earliestExpiry < 0 && size() > 0) {
        return;
      }
      completions = new ArrayList<>();
      earliestExpiry = now + CallOptions.MAX_DURATION.toNanos();
      NodeId at = host;
      expire(waiting, now, call -> shared.local.outcomes().timedOut(call, null), completions);
      boolean abandoned = broken && abandonCallsFromBeforeEviction(completions);
      if (expire(sent, now, call -> shared.local.outcomes().timedOut(call, at), completions)
          || abandoned) {
        advanceStream();
      }
      retireIfEmpty();
    }
    completions.forEach(Runnable::run);
  }

  /**
   * A host drops the frames of an evicted incarnation, so such a call could keep the later ones from their child until its deadline. Returns
   * whether there was one.
   */
  private boolean abandonCallsFromBeforeEviction(List<Runnable> completions) {
    NodeId self = shared.local.cluster().self();
    return sent.entrySet().removeIf(entry -> {
      PendingCall call = entry.getValue();
      NodeId sender = requireNonNull(call.transmission()).sender();
      if (sender.equals(self) || sender.equals(host)) {
        return false;
      } else if (call.prepareRepeat()) {
        requeue(entry.getKey(), call);
      } else {
        completions.add(() -> call.complete(shared.local.outcomes().nodeLost(call, sender)));
      }
      return true;
    });
  }

  private boolean expire(
      NavigableMap<Long, PendingCall> calls,
      long now,
      Function<PendingCall, Outcome> outcome,
      List<Runnable> completions) {
    return !calls.isEmpty()
        && calls.values().removeIf(call -> {
          boolean late = call.isExpired(now, broken);
          if (late) {
            completions.add(() -> call.complete(outcome.apply(call)));
          } else if (call.earliestExpiry() - earliestExpiry < 0) {
            earliestExpiry = call.earliestExpiry();
          }
          return late;
        });
  }

  /** Whether an asynchronous call that was sent before the given one has not ended. */
  synchronized boolean hasAsynchronousBefore(CallId id) {
    return sent.headMap(id.number()).values().stream().anyMatch(call -> call.asynchronous);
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
  void failWaiting(Predicate<PendingCall> filter, Function<PendingCall, Outcome> outcome) {
    List<PendingCall> calls = new ArrayList<>();
    synchronized (this) {
      waiting.values().removeIf(call -> filter.test(call) && calls.add(call));
      retireIfEmpty();
    }
    calls.forEach(call -> call.complete(outcome.apply(call)));
  }

  /** Ends all calls, regardless of their outcome on the host. */
  void failAll() {
    failWaiting(call -> true, shared.local.outcomes()::leaving);
    List<PendingCall> calls;
    synchronized (this) {
      calls = new ArrayList<>(sent.values());
      sent.clear();
      retireIfEmpty();
    }
    calls.forEach(call -> call.complete(shared.local.outcomes().leftWaiting(call)));
  }

  /** Withdraws a call, unless it has been sent. */
  synchronized boolean withdraw(PendingCall call) {
    boolean found = waiting.remove(call.number, call);
    lastDetached = shared.streams.nextNumber(); // its caller continues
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
      shared.streams.sendSettled(refusing, stream);
      endAfterFailedStart(refusing);
      if (refusing.equals(shared.streams.hostOf(child))) {
        // A start usually reports its end first, so a timer for each would wake a thread in vain.
        backOff(refusing, !shared.streams.isAboutToRunHere(child));
      }
    }
    flush();
    retireIfEmpty();
  }

  private void retireIfEmpty() {
    assert Thread.holdsLock(this);
    if (waiting.isEmpty() && sent.isEmpty() && !retired) {
      retired = true;
      endBackoff();
      endStream();
      shared.outboxes.remove(child, this);
    }
  }
}
