package io.supervised.engine.node.event;

import io.supervised.Departure;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Classifies how members leave, for reporting only: the protocol uses its own evidence. Thread-safe. */
public final class DepartureTracker {

  private final Map<Address, NodeId> met = new ConcurrentHashMap<>();
  private final Set<Address> refusing = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> leaving = ConcurrentHashMap.newKeySet();
  private final KnownDepartures known = new KnownDepartures();

  /** The departures that need no inference. */
  public KnownDepartures known() {
    return known;
  }

  public void met(Address address, NodeId node) {
    met.put(address, node);
    refusing.remove(address);
  }

  public void refused(Address address) {
    refusing.add(address);
  }

  /** Returns the members that have started to leave or drain since the last call. */
  public List<Member> pollNewlyLeaving(State state) {
    leaving.removeIf(node -> state.member(node).isPresent() && !state.isLeavingOrDraining(node));
    return state.members().stream()
        .filter(member -> state.isLeavingOrDraining(member.id()) && leaving.add(member.id()))
        .toList();
  }

  /** Classifies the departure of a node that has ceased to be a member, by what this node has observed unless it is {@link #known}. */
  public DepartureKind classify(Member gone) {
    boolean wasLeaving = leaving.remove(gone.id());
    Departure departure = known.of(gone.id());
    if (departure == Departure.LEFT || (departure == Departure.UNKNOWN && wasLeaving)) {
      return DepartureKind.LEFT;
    }
    NodeId current = met.get(gone.address());
    boolean replaced = current != null && !isSameProcess(current, gone.id());
    met.remove(gone.address(), gone.id()); // addresses change along with the nodes
    return replaced || refusing.contains(gone.address())
        ? DepartureKind.DIED
        : DepartureKind.SILENT;
  }

  /** The incarnation ids of one process differ only in their least significant bits. */
  private static boolean isSameProcess(NodeId one, NodeId other) {
    return one.incarnation().getMostSignificantBits()
        == other.incarnation().getMostSignificantBits();
  }
}
