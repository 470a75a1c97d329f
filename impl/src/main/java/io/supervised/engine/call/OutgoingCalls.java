package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.call.PeerSessions.Session;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.CallFrame.Settled;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.core.member.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the calls of this node to each child in call order, wherever the child runs.
 *
 * <p>Calls are pipelined to one host as a stream. When the host refuses a call because the child is not there, it also
 * refuses the rest of the stream. Once all calls of the stream are accounted for, the refused ones are resent to the
 * current host as a new stream. Therefore no call overtakes another, and a call that may have run is resent only if the
 * child can recognize the duplicate.
 *
 * <p>Thread-safe, and reentrant: a host on this node may answer while a call is being sent to it. A child has an {@link Outbox}, with a
 * lock of its own, while calls to it are in flight.
 */
final class OutgoingCalls {
  private static final int MAX_BACKOFF_MILLIS = 20;
  private static final int PROBE_MILLIS = 50;

  private final ChildLocations cluster;
  private final PeerSessions sessions;
  private final IncomingCalls incoming;
  private final CallOutcomes outcomes;
  private final Scheduler scheduler;
  private final CallSweeper sweep;
  private final int capacity;
  private final LongSupplier clock;
  private final Map<String, Outbox> outboxes = new ConcurrentHashMap<>();
  private final Map<Long, Outbox> streams = new ConcurrentHashMap<>();
  private final Set<NodeId> leaving = ConcurrentHashMap.newKeySet();
  private final AtomicLong numbers = new AtomicLong();
  private volatile boolean closed;

  OutgoingCalls(
      ChildLocations cluster,
      PeerSessions sessions,
      IncomingCalls incoming,
      CallOutcomes outcomes,
      Scheduler scheduler,
      CallSweeper sweep,
      int capacity,
      LongSupplier clock) {
    this.cluster = cluster;
    this.sessions = sessions;
    this.incoming = incoming;
    this.outcomes = outcomes;
    this.scheduler = scheduler;
    this.sweep = sweep;
    this.capacity = capacity;
    this.clock = clock;
  }

  /** Whether calls from this node to the child are in flight. */
  boolean has(String child) {
    return outboxes.containsKey(child);
  }

  /** Whether any calls from this node are in flight. */
  boolean hasAny() {
    return !outboxes.isEmpty();
  }

  Stream<String> oneWayReceivers() {
    return outboxes.values().stream().filter(Outbox::hasOneWayCalls).map(outbox -> outbox.child);
  }

  boolean hasUndelivered() {
    return outboxes.values().stream().anyMatch(Outbox::hasUndelivered);
  }

  /** Accepts a call; its outcome is known by its deadline. */
  void add(PendingCall call) {
    Outbox outbox;
    do {
      if (closed) {
        throw CallLog.LOG.leaving(call.child());
      }
      outbox = outboxes.computeIfAbsent(call.child(), Outbox::new);
    } while (!outbox.add(call));
    if (closed) {
      outbox.failAll(); // close() may have run concurrently
    }
    sweep.schedule();
  }

  /** Withdraws a call; false if it has been sent or has ended. */
  boolean withdraw(PendingCall call) {
    Outbox outbox = outboxes.get(call.child());
    return outbox != null && outbox.withdraw(call);
  }

  /** Ends expired calls, and calls that cannot be sent because the node has lost quorum. Retries those whose child is starting. */
  void sweep() {
    boolean lost = cluster.hasLostQuorum();
    for (Outbox outbox : outboxes.values()) {
      outbox.expire(clock.getAsLong());
      outbox.retryIfStarting();
      if (lost) {
        outbox.failWaiting(call -> !call.isRepeatable(), outcomes::quorumLost);
      }
    }
  }

  void expire(String child, long now) {
    Outbox outbox = outboxes.get(child);
    if (outbox != null) {
      outbox.expire(now);
    }
  }

  /** Retries the waiting calls to one child. */
  void retry(String child) {
    Outbox outbox = outboxes.get(child);
    if (outbox != null) {
      outbox.retry();
    }
  }

  /** Retries the waiting calls to all children. */
  void retry() {
    outboxes.values().forEach(Outbox::retry);
  }

  /** Handles a node that runs no more calls; those that it has not answered did not run. */
  void onNodeLeft(NodeId node) {
    leaving.add(node);
    outboxes.values().forEach(outbox -> outbox.onNodeLeft(node));
  }

  void lost(Collection<NodeId> nodes) {
    leaving.removeAll(nodes);
    outboxes.values().forEach(outbox -> nodes.forEach(outbox::onNodeLost));
  }

  void close() {
    closed = true;
    outboxes.values().forEach(Outbox::failAll);
  }

  /** A call that was sent and has not ended. */
  @Nullable
  PendingCall find(CallId id) {
    Outbox outbox = streams.get(id.stream());
    return outbox == null ? null : outbox.find(id);
  }

  void answered(CallId id, Function<PendingCall, Outcome> outcome) {
    Outbox outbox = streams.get(id.stream());
    if (outbox != null) {
      outbox.answered(id, outcome);
    }
  }

  /** Handles a call that the host has started but whose outcome it cannot report. */
  void abandoned(CallId id) {
    Outbox outbox = streams.get(id.stream());
    if (outbox != null && !outbox.repeat(id)) {
      outbox.answered(id, outcomes::abandoned);
    }
  }

  /** The child of a stream that has not ended. */
  Optional<String> childOf(CallId id) {
    return Optional.ofNullable(streams.get(id.stream())).map(outbox -> outbox.child);
  }

  /** Handles a temporary refusal. */
  void refused(NodeId by, CallId id, String detail) {
    Outbox outbox = streams.get(id.stream());
    if (outbox == null || !outbox.refused(id, detail)) {
      sendSettled(by, id.stream()); // a late refusal: no outbox waits for the stream
    }
  }

  /** Notifies the host that all calls of a broken stream are accounted for. */
  private void sendSettled(NodeId host, long stream) {
    if (host.equals(cluster.self())) {
      incoming.onSettled(host, stream);
    } else {
      sessions.send(host, new Settled(stream));
    }
  }

  @Nullable
  NodeId hostOf(String child) {
    if (incoming.runs(child)) {
      return cluster.self();
    }
    NodeId host = cluster.hostOf(child);
    return host == null || leaving.contains(host) ? null : host;
  }

  /** Sends a call, which may be answered before this returns; false if it was definitely not sent. */
  private boolean send(NodeId to, CallId id, PendingCall call, boolean expectMore) {
    CallPlan plan = call.plan();
    if (to.equals(cluster.self())) {
      incoming.dispatch(
          new Arrival(
              to,
              id,
              call.child(),
              plan.type(),
              plan.key(),
              call::arguments,
              call.deadline(),
              call.chain(),
              call.context(),
              call.callerThread()),
          new LocalReply(to, id, plan.byReference()));
      return true;
    }
    Session session = sessions.sessionTo(to);
    if (session == null || session.isFull()) {
      return false;
    }
    OptionalLong deadline = session.toPeerDeadline(call.deadline());
    if (deadline.isEmpty()) {
      return false;
    }
    Bytes arguments;
    try {
      arguments = Bytes.of(call.encodedArguments());
    } catch (SerializationException failure) { // prepared as a local call, but the child has moved
      answered(id, same -> CallOutcomes.thrown(failure));
      return true;
    }
    return session.send(
        new Request(
            id,
            call.child(),
            plan.type(),
            plan.key(),
            deadline.getAsLong(),
            call.chain(),
            arguments,
            call.context()),
        expectMore);
  }

  /** The calls to one child, by their numbers. */
  private final class Outbox {
    private final String child;
    private final NavigableMap<Long, PendingCall> waiting = new TreeMap<>();
    private final NavigableMap<Long, PendingCall> sent = new TreeMap<>();
    private @Nullable NodeId host; // of the stream, if there is one
    private long stream;
    private boolean broken;
    private boolean probing; // one call at a time, until the host runs or keeps one
    private boolean backingOff;
    private boolean starting; // the child is about to run, so the sweep ends the backoff
    private OptionalLong probedAt = OptionalLong.empty(); // while the probe has no timer
    private int backoffMillis = 1;
    private boolean retired;
    private Optional<StartFailure> startFailure = Optional.empty(); // as reported in this stream

    Outbox(String child) {
      this.child = child;
    }

    /** Returns false if the outbox is retired, so that the call needs a new one. */
    synchronized boolean add(PendingCall call) {
      if (retired) {
        return false;
      } else if (waiting.size() + sent.size() >= capacity) {
        throw CallLog.LOG.tooManyInFlight(child, capacity);
      }
      long number = numbers.incrementAndGet();
      if (waiting.isEmpty() && prepareSend()) {
        transmit(number, call);
      } else {
        waiting.put(number, call);
      }
      flush();
      return true;
    }

    /** Retries the waiting calls after a change that may allow them to be sent. */
    synchronized void retry() {
      backingOff = false;
      starting = false;
      flush();
    }

    /** A start usually reports its end first, so a timer for each would wake a thread in vain. */
    synchronized void retryIfStarting() {
      if (starting) {
        retry();
      }
    }

    private void flush() {
      assert Thread.holdsLock(this);
      while (!waiting.isEmpty() && prepareSend()) {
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
        backOff();
        return false;
      }
      return true;
    }

    private void transmit(long number, PendingCall call) {
      assert !retired && (waiting.isEmpty() || number < waiting.firstKey());
      NodeId to = requireNonNull(host);
      CallId id = new CallId(stream, number);
      sent.put(number, call);
      call.markSent(to, id);
      if (!send(to, id, call, sent.size() > 1 || outboxes.size() > 1)) {
        sent.remove(number);
        requeue(number, call);
        backOff();
      } else if (probing) {
        probedAt = OptionalLong.of(clock.getAsLong());
      }
    }

    /** Only a probe for which another call waits needs a timer. */
    private void limitProbe() {
      if (probedAt.isPresent()) {
        long age = TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - probedAt.getAsLong());
        CallId probe = new CallId(stream, sent.firstKey());
        probedAt = OptionalLong.empty();
        scheduler.after(Math.max(0, PROBE_MILLIS - age), () -> endProbing(probe));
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
      NodeId next = hostOf(child);
      if (next == null) {
        return false;
      }
      if (!next.equals(host)) {
        endStream();
        host = next;
        stream = numbers.incrementAndGet();
        streams.put(stream, this);
      }
      return true;
    }

    private void endStream() {
      if (host != null) {
        host = null;
        streams.remove(stream);
      }
    }

    private void awaitStartOrBackOff() {
      if (incoming.isAboutToRun(child)) {
        starting = true;
        backingOff = true;
      } else {
        backOff();
      }
    }

    private void backOff() {
      if (!backingOff) {
        backingOff = true;
        scheduler.after(backoffMillis, this::retry);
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

    /** Ends the calls for which a start on demand has failed. */
    private void endAfterFailedStart(NodeId refusing) {
      Optional<StartFailure> failure = startFailure;
      startFailure = Optional.empty();
      List<PendingCall> failed = new ArrayList<>();
      waiting
          .values()
          .removeIf(call -> call.failsAfterRefusal(refusing, failure) && failed.add(call));
      if (!failed.isEmpty()) { // not under the lock
        scheduler.after(
            0, () -> failed.forEach(call -> call.complete(outcomes.timedOut(call, null))));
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
      calls.forEach(call -> call.complete(outcomes.nodeLost(call, node)));
    }

    /** Ends the calls whose deadline has expired. */
    void expire(long now) {
      List<Runnable> completions = new ArrayList<>();
      synchronized (this) {
        NodeId at = host;
        expire(waiting, now, call -> outcomes.timedOut(call, null), completions);
        if (expire(sent, now, call -> outcomes.timedOut(call, at), completions)) {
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

    synchronized boolean hasOneWayCalls() {
      return Stream.concat(waiting.values().stream(), sent.values().stream())
          .anyMatch(PendingCall::limitsDeliveryOnly);
    }

    /** Whether a one-way call without a deadline has yet to reach a mailbox. */
    synchronized boolean hasUndelivered() {
      return Stream.concat(
              waiting.values().stream(),
              probing || broken ? sent.values().stream() : Stream.empty())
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
      failWaiting(call -> true, outcomes::leaving);
      List<PendingCall> calls;
      synchronized (this) {
        calls = new ArrayList<>(sent.values());
        sent.clear();
        retireIfEmpty();
      }
      calls.forEach(call -> call.complete(outcomes.leftWaiting(call)));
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
        sendSettled(refusing, stream);
        endAfterFailedStart(refusing);
        if (refusing.equals(hostOf(child))) {
          awaitStartOrBackOff();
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
        outboxes.remove(child, this);
      }
    }
  }

  /** Delivers a reply to a caller on the same node. */
  private final class LocalReply implements ReplyTo {
    private final NodeId self;
    private final CallId id;
    private final boolean byReference;

    LocalReply(NodeId self, CallId id, boolean byReference) {
      this.self = self;
      this.id = id;
      this.byReference = byReference;
    }

    @Override
    public void returned(@Nullable Object value) {
      answered(
          id, call -> byReference ? outcomes.shared(value) : outcomes.copied(call.child(), value));
    }

    @Override
    public void threw(Throwable thrown) {
      answered(
          id,
          call ->
              byReference ? CallOutcomes.thrown(thrown) : outcomes.copied(call.child(), thrown));
    }

    @Override
    public void abandoned() {
      OutgoingCalls.this.abandoned(id);
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      if (reason.isTemporary()) {
        OutgoingCalls.this.refused(self, id, detail);
      } else {
        answered(id, call -> outcomes.refused(call, self, reason, detail));
      }
    }
  }
}
