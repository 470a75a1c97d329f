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

  private static final int LONGEST_PAUSE = 20;
  private static final int PROBE = 50;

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
  private boolean paused;
  private int pause = 1;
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
  enum Added {
    TAKEN,
    FULL,
    /** The outbox is retired; the caller must create a new one. */
    RETIRED
  }

  synchronized Added add(PendingCall call) {
    if (retired) {
      return Added.RETIRED;
    }
    if (waiting.size() + sent.size() >= capacity) {
      return Added.FULL;
    }
    waiting.put(numbers.getAsLong(), call);
    flush();
    return Added.TAKEN;
  }

  /** Retries the waiting calls after a change that may allow them to be sent. */
  synchronized void poke() {
    paused = false;
    flush();
  }

  private void flush() {
    while (!waiting.isEmpty() && !broken && !paused && !(probing && !sent.isEmpty())) {
      if (sent.isEmpty() && !beginStream()) {
        pause();
        return;
      }
      Map.Entry<Long, PendingCall> next = waiting.pollFirstEntry();
      long number = next.getKey();
      PendingCall call = next.getValue();
      CallId id = new CallId(stream, number);
      sent.put(number, call);
      call.sent(requireNonNull(host), id);
      if (!transport.send(requireNonNull(host), id, call)) {
        sent.remove(number);
        waitAgain(number, call);
        pause();
      } else if (probing) {
        transport.later(PROBE, () -> kept(id));
      }
    }
  }

  /**
   * Ends probing if the call has not been refused yet: it may run for a long time, and may be waiting for later calls.
   */
  private synchronized void kept(CallId id) {
    if (id.stream() == stream && sent.containsKey(id.number())) {
      probing = false;
      flush();
    }
  }

  private void waitAgain(long number, PendingCall call) {
    call.cameBack();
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
      transport.began(stream, this);
    }
    return true;
  }

  private void endStream() {
    if (host != null) {
      host = null;
      transport.ended(stream);
    }
  }

  private void pause() {
    if (!paused) {
      paused = true;
      transport.later(pause, this::poke);
      pause = Math.min(2 * pause, LONGEST_PAUSE);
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
        pause = 1;
        probing = false;
        accountFor();
      }
    }
    if (call != null) {
      call.ended(outcome.apply(call));
    }
  }

  /** Records the start failure that the host has reported with a refusal, if any. */
  synchronized void noteStart(CallId id, Optional<StartFailure> failure) {
    if (id.stream() == stream && failure.isPresent()) {
      startFailure = failure;
    }
  }

  /** Ends the calls for which a start on demand has failed. */
  private void endAfterFailedStart(NodeId refusing) {
    Optional<StartFailure> failure = startFailure;
    startFailure = Optional.empty();
    List<PendingCall> failed = new ArrayList<>();
    waiting.values().removeIf(call -> call.givesUpAfter(refusing, failure) && failed.add(call));
    if (!failed.isEmpty()) { // not under the lock
      transport.later(0, () -> failed.forEach(call -> call.ended(transport.late(call, null))));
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
      waitAgain(id.number(), call);
    }
    broken = true;
    accountFor();
    return true;
  }

  /** Sends a call again that may have run; false if it has no identity. */
  synchronized boolean repeat(CallId id) {
    PendingCall call = find(id);
    return call != null && call.prepareRepeat() && refused(id);
  }

  /** Handles a node that runs no more calls: its unanswered calls are sent to the next host. */
  synchronized void left(NodeId node) {
    if (node.equals(host)) {
      sent.forEach(this::waitAgain);
      sent.clear();
      broken = false;
      probing = true;
      endStream();
      flush();
    }
  }

  /** Handles the end of an incarnation: the calls sent to it may have run. */
  void lost(NodeId node) {
    List<PendingCall> calls;
    synchronized (this) {
      if (!node.equals(host)) {
        return;
      }
      calls = new ArrayList<>();
      sent.forEach((number, call) -> {
        if (call.prepareRepeat()) {
          waitAgain(number, call);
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
    calls.forEach(call -> call.ended(transport.lost(call, node)));
  }

  /** Ends the calls whose deadline has expired. */
  void expire(long now) {
    List<Runnable> ends = new ArrayList<>();
    synchronized (this) {
      NodeId at = host;
      expire(waiting, now, call -> transport.late(call, null), ends);
      if (expire(sent, now, call -> transport.late(call, at), ends)) {
        accountFor();
      }
      retireIfEmpty();
    }
    ends.forEach(Runnable::run);
  }

  private boolean expire(
      NavigableMap<Long, PendingCall> calls,
      long now,
      Function<PendingCall, Outcome> how,
      List<Runnable> ends) {
    return calls.values().removeIf(call -> {
      boolean late = call.isLate(now, broken);
      if (late) {
        ends.add(() -> call.ended(how.apply(call)));
      }
      return late;
    });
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
  void giveUpWaiting(Function<PendingCall, Outcome> how) {
    giveUpWaiting(call -> true, how);
  }

  void giveUpWaiting(Predicate<PendingCall> which, Function<PendingCall, Outcome> how) {
    List<PendingCall> calls = new ArrayList<>();
    synchronized (this) {
      waiting.values().removeIf(call -> which.test(call) && calls.add(call));
      retireIfEmpty();
    }
    calls.forEach(call -> call.ended(how.apply(call)));
  }

  /** Ends the calls that were sent, regardless of their outcome on the host. */
  void giveUpSent(Function<PendingCall, Outcome> how) {
    List<PendingCall> calls;
    synchronized (this) {
      calls = new ArrayList<>(sent.values());
      sent.clear();
      retireIfEmpty();
    }
    calls.forEach(call -> call.ended(how.apply(call)));
  }

  /** Withdraws a call, unless it has been sent. */
  synchronized boolean takeBack(PendingCall call) {
    boolean found = waiting.values().remove(call);
    retireIfEmpty();
    return found;
  }

  /** Updates the stream after a call is answered, refused or expired. A broken stream ends with its last call. */
  private void accountFor() {
    if (sent.isEmpty() && broken) {
      NodeId refusing = requireNonNull(host);
      broken = false;
      probing = true;
      endStream();
      transport.settled(refusing, stream);
      endAfterFailedStart(refusing);
      if (refusing.equals(transport.hostOf(child))) {
        pause();
      }
    }
    flush();
    retireIfEmpty();
  }

  private void retireIfEmpty() {
    if (waiting.isEmpty() && sent.isEmpty() && !retired) {
      retired = true;
      endStream();
      transport.done(this);
    }
  }
}
