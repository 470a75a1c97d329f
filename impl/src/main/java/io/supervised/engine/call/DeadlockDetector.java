package io.supervised.engine.call;

import io.supervised.engine.call.IncomingCalls.Blocker;
import io.supervised.engine.call.PendingCall.Transmission;
import io.supervised.engine.call.frame.CallFrame.Deadlocked;
import io.supervised.engine.call.frame.CallFrame.Probe;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.core.member.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Detects children that wait for each other after simultaneous calls, by edge chasing. When a child has waited long for
 * a call, a probe follows that call, and each node forwards it along the call that the callee is waiting for. If the
 * probe returns to its origin, the children are deadlocked, and the call is refused. Thread-safe.
 */
final class DeadlockDetector {

  private static final long FIRST_PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ChildLocations cluster;
  private final CallChains chains;
  private final PeerSessions sessions;
  private final IncomingCalls incoming;
  private final CallStreams streams;
  private final OutgoingCalls outgoing;
  private final CallOutcomes outcomes;
  private final LongSupplier clock;
  private final AtomicLong numbers = new AtomicLong();
  private final Map<Object, Wait> waits = new ConcurrentHashMap<>(); // by the run that waits

  DeadlockDetector(
      ChildLocations cluster,
      CallChains chains,
      PeerSessions sessions,
      IncomingCalls incoming,
      CallStreams streams,
      OutgoingCalls outgoing,
      CallOutcomes outcomes,
      LongSupplier clock) {
    this.cluster = cluster;
    this.chains = chains;
    this.sessions = sessions;
    this.incoming = incoming;
    this.streams = streams;
    this.outgoing = outgoing;
    this.outcomes = outcomes;
    this.clock = clock;
  }

  /** A wait of a child's code for a call. */
  final class Wait {

    private final long number = numbers.incrementAndGet();
    private final long since = clock.getAsLong();
    private final PendingCall call;
    private final List<Object> runs;
    private long nextProbe = FIRST_PROBE_NANOS;

    private Wait(PendingCall call, List<Object> runs) {
      this.call = call;
      this.runs = runs;
    }

    /** Probes repeat with exponential backoff, because one may be lost or arrive too early. */
    private synchronized boolean isDue(long now) {
      boolean due = now - since >= nextProbe;
      if (due) {
        nextProbe *= 2;
      }
      return due;
    }

    void end() {
      runs.forEach(run -> waits.remove(run, this));
    }
  }

  /** Registers that the code on this thread waits for a call, until the returned wait is ended. */
  Wait begin(PendingCall call) {
    Wait wait = new Wait(call, chains.runs());
    wait.runs.forEach(run -> waits.put(run, wait));
    return wait;
  }

  /** Sends the probes that are due; to be called about 50 times per second while code waits. */
  void sweep() {
    long now = clock.getAsLong();
    for (Wait wait : waits.values()) {
      if (wait.isDue(now)) {
        follow(wait.call, cluster.self(), wait.number, List.of());
      }
    }
  }

  private void follow(PendingCall call, NodeId origin, long number, List<String> path) {
    Transmission transmission = call.transmission();
    NodeId host = transmission == null ? streams.hostOf(call.child()) : transmission.host();
    if (host == null || call.outcome().isDone()) {
      return;
    }
    List<String> extendedPath = new ArrayList<>(path);
    extendedPath.add(call.child());
    Probe probe = new Probe(
        origin, number, extendedPath, transmission == null ? CallId.NONE : transmission.id());
    if (host.equals(cluster.self())) {
      onProbe(cluster.self(), probe);
    } else {
      sessions.send(host, probe);
    }
  }

  /** Handles a probe that follows a call to a child on this node. */
  void onProbe(NodeId caller, Probe probe) {
    List<String> path = probe.path();
    String child = path.get(path.size() - 1);
    Blocker blocker = incoming.blockerOf(caller, probe.call(), child);
    Wait next = blocker == null || isResolvedByAnotherProbe(blocker, path)
        ? null
        : waits.get(blocker.run());
    if (next == null) {
      return;
    }
    if (next.number == probe.number() && cluster.self().equals(probe.origin())) {
      end(next.call, path);
    } else if (!path.contains(next.call.child())) {
      follow(next.call, probe.origin(), probe.number(), path);
    }
  }

  /** Only one of the unstarted calls in a cycle is refused: the call to the child whose name sorts first. */
  private static boolean isResolvedByAnotherProbe(Blocker blocker, List<String> path) {
    String child = path.get(path.size() - 1);
    return blocker.begun() ? path.size() == 1 : child.compareTo(path.get(0)) < 0;
  }

  private void end(PendingCall call, List<String> path) {
    String cycle = path.get(path.size() - 1) + " -> " + String.join(" -> ", path);
    Transmission transmission = call.transmission();
    if (outgoing.withdraw(call)) {
      call.complete(outcomes.cycle(call, cycle));
    } else if (transmission != null && transmission.host().equals(cluster.self())) {
      incoming.onDeadlocked(cluster.self(), transmission.id(), cycle);
    } else if (transmission != null) {
      sessions.send(transmission.host(), new Deadlocked(transmission.id(), cycle));
    }
  }
}
