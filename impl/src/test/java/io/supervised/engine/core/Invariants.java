package io.supervised.engine.core;

import io.supervised.Token;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect.MembersChanged;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the safety invariants after every step, and liveness once faults have ended. */
final class Invariants {

  private final World world;
  private final Map<String, Token> greatest = new HashMap<>();

  Invariants(World world) {
    this.world = world;
  }

  /** S2 and S4, when a segment is opened. */
  void opening(SimulatedProcess at, String segment, Token token) {
    if (world.isAvailable()) {
      return;
    }
    if (!at.isLeased()) {
      throw new Violation("S2", segment + " opens on " + at + " without a lease");
    }
    for (SimulatedProcess other : world.processes) {
      if (other != null && other.isLeased() && other.tokenOf(segment) != null) {
        throw new Violation(
            "S2",
            segment + " opens on " + at + " and is open on " + other + " " + epochs(at, other));
      }
    }
    Token last = greatest.put(segment, token);
    if (last != null && last.compareTo(token) >= 0) {
      throw new Violation("S4", segment + " on " + at + ": " + token + " after " + last);
    }
  }

  /** S2, when a lease is renewed over segments that are still open. */
  void leased(SimulatedProcess renewed) {
    if (!renewed.isLeased() || world.isAvailable()) {
      return;
    }
    for (SimulatedProcess other : world.processes) {
      if (other == null || other == renewed || !other.isLeased()) {
        continue;
      }
      for (String segment : renewed.open().keySet()) {
        if (other.tokenOf(segment) != null) {
          throw new Violation(
              "S2",
              segment + " is leased again on " + renewed + " and is open on " + other + " "
                  + epochs(renewed, other));
        }
      }
    }
  }

  private static String epochs(SimulatedProcess one, SimulatedProcess other) {
    return one.state().base() + " and " + other.state().base();
  }

  /** L3: a database outage evicts no member, and a short one stops nothing. */
  void disturbed(SimulatedProcess at, boolean evicted) {
    if (world.plan.family() == Plan.Family.OUTAGE
        && (evicted
            || world.plan.faults().stream()
                .allMatch(outage ->
                    outage.duration() < SimulatedDatabase.TOLERANCE - World.TIMING.lease()))) {
      throw new Violation("L3", at + (evicted ? " is evicted" : " loses its lease"));
    }
  }

  /** S9. */
  void membersChanged(SimulatedProcess at, MembersChanged change) {
    change.removed().forEach(removed -> {
      if (!at.up().remove(removed.id())) {
        throw new Violation("S9", at + " hears of the end of " + removed.id() + ", never up");
      }
    });
    change.added().forEach(added -> {
      if (!at.up().add(added.id())) {
        throw new Violation("S9", at + " hears twice of " + added.id());
      }
    });
  }

  /** L1: every segment is open exactly once, on its destination, and all nodes route to it. */
  boolean settled() {
    return describeMissing() == null;
  }

  @Nullable
  String describeMissing() {
    Epoch epoch = null;
    List<SimulatedProcess> nodes = world.living();
    if (nodes.size() < world.nodes()) {
      return "a node";
    }
    for (SimulatedProcess process : nodes) {
      if (epoch == null) {
        epoch = process.state().base();
      }
      if (!process.state().isIn(epoch) || process.state().members().size() != world.nodes()) {
        return "agreement: " + process + " is in " + process.state().base() + " of "
            + process.state().members().size();
      }
      if (!process.isLeased() || process.tokenOf(World.own(process.host())) == null) {
        return "the lease or the own segment of " + process;
      }
    }
    for (int segment = 0; segment < World.SEGMENTS; segment++) {
      SimulatedProcess owner = owner(segment);
      if (owner == null) {
        return "the one holder of " + World.segment(segment);
      }
      Set<Integer> holders = hostsOf(segment);
      if (!holders.equals(Set.of(owner.host()))) {
        return World.segment(segment) + " is open on " + holders;
      }
      for (SimulatedProcess process : nodes) {
        NodeId routedTo = process.state().routes().holder(segment).orElse(null);
        if (!owner.id().equals(routedTo)) {
          return process + " looks for " + World.segment(segment) + " at " + routedTo;
        }
      }
    }
    return null;
  }

  /** The node that should hold the segment; if all nodes are drained, its current holder. */
  private @Nullable SimulatedProcess owner(int segment) {
    List<SimulatedProcess> taking = world.living().stream()
        .filter(process -> !world.plan.isDrainedInTheEnd(process.host()))
        .toList();
    if (!taking.isEmpty()) {
      return taking.get(segment % taking.size());
    }
    Set<Integer> holders = hostsOf(segment);
    return holders.size() == 1 ? world.processes[holders.iterator().next()] : null;
  }

  private Set<Integer> hostsOf(int segment) {
    Set<Integer> holders = new HashSet<>();
    for (SimulatedProcess process : world.processes) {
      if (process != null && process.tokenOf(World.segment(segment)) != null) {
        holders.add(process.host());
      }
    }
    return holders;
  }
}
