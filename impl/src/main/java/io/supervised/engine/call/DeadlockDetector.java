package io.supervised.engine.call;

import io.supervised.engine.call.IncomingCalls.Blocker;
import io.supervised.engine.call.PendingCall.Transmission;
import io.supervised.engine.call.frame.CallFrame.Deadlocked;
import io.supervised.engine.call.frame.CallFrame.Detection;
import io.supervised.engine.call.frame.CallFrame.GiveWay;
import io.supervised.engine.call.frame.CallFrame.HolderProbe;
import io.supervised.engine.call.frame.CallFrame.Probe;
import io.supervised.engine.call.frame.CallFrame.UnitProbe;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.mailbox.Reservation;
import io.supervised.engine.core.member.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Detects children that wait for each other after simultaneous calls, by edge chasing. When a child has waited long for
 * a call, a probe follows that call, and each node forwards it along the call that the callee is waiting for. If the
 * probe returns to its origin, the children are deadlocked, and the call is refused. Thread-safe.
 *
 * <p>A cycle through an entity that a unit of work holds is left to the probes of that unit. They extend the rule that
 * a unit waits only for younger ones to the calls and activations in between: a unit whose probe reaches its own lock or
 * that of an older unit is rolled back and repeated. A unit that runs once waits for older ones instead, so its
 * probe continues with their calls, and it is rolled back only if the probe returns. No entity knows where its holder
 * waits, so that step asks all members.
 */
final class DeadlockDetector {

  private static final long FIRST_PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The longest pause between the probes of a unit, and the time for which they follow a conflict. */
  private static final long UNIT_PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Most conflicts end within these attempts, and are not recorded. */
  private static final int USUAL_ATTEMPTS = 4;

  private final LocalCallContext local;
  private final PeerSessions sessions;
  private final IncomingCalls incoming;
  private final CallStreams streams;
  private final OutgoingCalls outgoing;
  private final AtomicLong numbers = new AtomicLong();
  private final Map<Object, Conflict> conflicts = new ConcurrentHashMap<>(); // by run

  /** By the run that waits. The wait of a unit is also listed by its number, because an ordinary bean is no run. */
  private final Map<Object, Wait> waits = new ConcurrentHashMap<>();

  DeadlockDetector(
      LocalCallContext local,
      PeerSessions sessions,
      IncomingCalls incoming,
      CallStreams streams,
      OutgoingCalls outgoing) {
    this.local = local;
    this.sessions = sessions;
    this.incoming = incoming;
    this.streams = streams;
    this.outgoing = outgoing;
  }

  /** A wait of a child's code or of a unit for a call. */
  final class Wait {

    private final long number = numbers.incrementAndGet();
    private final long since = local.now();
    private final PendingCall call;
    private final List<Object> runs;
    private final @Nullable JoinedCall unit;
    private long nextProbe = FIRST_PROBE_NANOS;

    private Wait(PendingCall call, List<Object> runs, @Nullable JoinedCall unit) {
      this.unit = unit;
      this.call = call;
      this.runs = runs;
    }

    /** Probes repeat with exponential backoff, because one may be lost or arrive too early. */
    private synchronized boolean isDue(long now) {
      boolean due = now - since >= nextProbe;
      if (due) {
        nextProbe += unit == null ? nextProbe : Math.min(nextProbe, UNIT_PROBE_NANOS);
      }
      return due;
    }

    void end() {
      for (Object run : runs) {
        waits.remove(run, this);
      }
      if (unit != null) {
        waits.remove(number);
      }
    }
  }

  /** The entity at which a run has lost a conflict, and for which it waits by repeating its unit. */
  private record Conflict(String child, long expiry) {}

  /** The unit that has sent a probe. */
  private record Prober(UnitId id, boolean waits) {}

  /** Registers that the code on this thread waits for a call, until the returned wait is ended. */
  Wait begin(PendingCall call, @Nullable JoinedCall unit) {
    Wait wait = new Wait(call, local.chains().runs(), unit);
    for (Object run : wait.runs) {
      waits.put(run, wait);
    }
    if (unit != null) {
      waits.put(wait.number, wait);
    }
    return wait;
  }

  /** Registers that a call which the code on this thread has made in a unit has ended with a conflict. */
  void onConflict(UnitId unit, String child) {
    if (unit.attempt() > USUAL_ATTEMPTS) {
      Conflict conflict = new Conflict(child, local.now() + UNIT_PROBE_NANOS);
      local.chains().runs().forEach(run -> conflicts.put(run, conflict));
    }
  }

  /** Sends the probes that are due; to be called about 50 times per second while code waits. */
  void sweep() {
    long now = local.now();
    conflicts.values().removeIf(conflict -> now - conflict.expiry() > 0);
    for (Wait wait : waits.values()) {
      if (wait.isDue(now)) {
        Probe start = new Probe(local.cluster().self(), wait.number, List.of(), CallId.NONE);
        if (!wait.runs.isEmpty()) {
          follow(wait.call, start, null);
        }
        // A waiting unit that has no lock yet would free nothing by giving way.
        if (wait.unit != null && !(wait.unit.waits() && wait.unit.opens())) {
          follow(wait.call, start, new Prober(wait.unit.id(), wait.unit.waits()));
        }
      }
    }
  }

  private void follow(PendingCall call, Probe last, @Nullable Prober unit) {
    if (!call.outcome().isDone()) {
      follow(call.child(), call.transmission(), last, unit);
    }
  }

  private void follow(
      String child, @Nullable Transmission sent, Probe last, @Nullable Prober unit) {
    NodeId host = sent == null ? streams.hostOf(child) : sent.host();
    if (host == null || last.path().contains(child)) {
      return;
    }
    List<String> path = new ArrayList<>(last.path());
    path.add(child);
    Probe probe =
        new Probe(last.origin(), last.number(), path, sent == null ? CallId.NONE : sent.id());
    send(
        host,
        unit == null
            ? probe
            : new UnitProbe(probe, unit.id(), streams.isOrdered(probe.call()), unit.waits()));
  }

  private void send(NodeId to, Detection frame) {
    if (to.equals(local.cluster().self())) {
      receive(to, frame);
    } else {
      sessions.send(to, frame);
    }
  }

  void receive(NodeId from, Detection frame) {
    if (frame instanceof Probe probe) {
      onProbe(from, probe);
    } else if (frame instanceof UnitProbe ofUnit) {
      onUnitProbe(
          from, ofUnit.probe(), new Prober(ofUnit.unit(), ofUnit.waits()), ofUnit.ordered());
    } else if (frame instanceof HolderProbe ofHolder) {
      waits.values().stream()
          .filter(wait -> wait.unit != null && wait.unit.id().equals(ofHolder.holder()))
          .distinct()
          .forEach(wait -> follow(wait.call, ofHolder.probe(), new Prober(ofHolder.unit(), true)));
    } else if (frame instanceof Deadlocked deadlocked) {
      incoming.onDeadlocked(from, deadlocked.call(), deadlocked.cycle());
    } else if (frame instanceof GiveWay answer) {
      Optional.ofNullable(waits.get(answer.number())).ifPresent(wait -> {
        wait.call.givesWay = true;
        end(wait.call, answer.path());
      });
    }
  }

  private void onProbe(NodeId caller, Probe probe) {
    List<String> path = probe.path();
    Blocker blocker = incoming.blockerOf(caller, probe.call(), path.get(path.size() - 1));
    Wait next = blocker == null || isResolvedByAnotherProbe(blocker, path)
        ? null
        : waits.get(blocker.run());
    if (next == null) {
      return;
    }
    if (next.number == probe.number() && local.cluster().self().equals(probe.origin())) {
      end(next.call, path);
    } else {
      follow(next.call, probe, null);
    }
  }

  private void onUnitProbe(NodeId caller, Probe probe, Prober unit, boolean ordered) {
    List<String> path = probe.path();
    Blocker blocker = incoming.blockerOf(caller, probe.call(), path.get(path.size() - 1));
    Reservation holder = blocker == null ? null : blocker.unit();
    Reservation.Conflict meeting =
        holder == null ? null : holder.conflictOf(unit.id(), unit.waits());
    if (holder != null && unit.waits() && meeting != Reservation.Conflict.GIVE_WAY) {
      // A younger holder finds the cycle itself, and only one unit must give way.
      if (meeting == Reservation.Conflict.WAIT_AND_PROBE) {
        HolderProbe question = new HolderProbe(probe, unit.id(), holder.holder());
        local.cluster().members().forEach(member -> send(member, question));
      }
      return;
    }
    // A joined call that runs has its own probes, and a mailbox has already compared the ages of
    // one that waits.
    boolean isOwnCall = path.size() == 1 && !probe.call().equals(CallId.NONE);
    if (blocker == null || (isOwnCall && (blocker.begun() || holder != null))) {
      return;
    }
    Wait next = waits.get(blocker.run());
    Conflict conflict = conflicts.get(blocker.run());
    if (holder != null && meeting == Reservation.Conflict.GIVE_WAY) {
      if (incoming.letOvertake(caller, probe.call(), ordered) || !holder.keepsTurnOf(unit.id())) {
        send(probe.origin(), new GiveWay(probe.number(), path));
      } else {
        incoming.onDeadlocked(caller, probe.call(), describe(path));
      }
    } else if (next != null) {
      follow(next.call, probe, unit);
    } else if (conflict != null && conflict.expiry() - local.now() > 0) {
      follow(conflict.child(), null, probe, unit);
    }
  }

  /** Only one of the unstarted calls in a cycle is refused: the call to the child whose name sorts first. */
  private boolean isResolvedByAnotherProbe(Blocker blocker, List<String> path) {
    String child = path.get(path.size() - 1);
    return blocker.unit() != null
        || (blocker.begun() ? path.size() == 1 : child.compareTo(path.get(0)) < 0);
  }

  private void end(PendingCall call, List<String> path) {
    Transmission transmission = call.transmission();
    if (!outgoing.withdraw(call, local.outcomes().cycle(call, describe(path)))
        && transmission != null) {
      send(transmission.host(), new Deadlocked(transmission.id(), describe(path)));
    }
  }

  private static String describe(List<String> path) {
    return path.get(path.size() - 1) + " -> " + String.join(" -> ", path);
  }
}
