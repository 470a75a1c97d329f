package io.supervised.engine.core;

import io.supervised.engine.core.Effect.Reach;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Message.Neighbours;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How nodes find each other where no list has their addresses. The DNS may know some of them, late, and others on each node. So whoever
 * looks for a cluster is told where others are.
 */
final class Neighbourhood {

  private Neighbourhood() {}

  /** Where nodes may be by now, as the network of this node sees it. */
  static Step found(State state, List<Address> addresses) {
    Hosts hosts = state.setup().hosts();
    State found = hosts.changing() ? state.with(hosts.at(addresses)) : state;
    if (!state.isElastic()) {
      return Step.of(found);
    }
    Map<Address, Contact> contacts = new TreeMap<>(state.peers().contacts());
    contacts.keySet().retainAll(Set.copyOf(addresses));
    return Step.of(found.with(state.peers().found(contacts, state.peers().seekers())));
  }

  /** Tells somebody who looks for a cluster. */
  static Step tell(State state, NodeId seeker) {
    // with a database, the answer mainly shows that a cluster is alive, and a few answers do that
    if (!learnsAddresses(state)
        || (state.setup().hosts().hasDatabase() && !state.isWitness(state.id()))) {
      return Step.of(state);
    }
    List<Address> met = state.peers().contacts().entrySet().stream()
        .filter(contact -> !contact.getValue().isVacant())
        .map(Map.Entry::getKey)
        .toList();
    return Step.of(state, new Send(seeker, new Neighbours(met)));
  }

  static Step told(State state, Neighbours neighbours) {
    return reach(state, neighbours.addresses());
  }

  /** Members must be able to reach each other, however each of them was found. */
  static Step joined(State state, EpochRecord epoch) {
    return reach(state, epoch.members().stream().map(Member::address).toList());
  }

  private static Step reach(State state, Collection<Address> addresses) {
    if (!learnsAddresses(state)) {
      return Step.of(state);
    }
    List<Address> unknown = new ArrayList<>(addresses);
    unknown.removeAll(new HashSet<>(state.setup().hosts().addresses()));
    return unknown.isEmpty() ? Step.of(state) : Step.of(state, new Reach(unknown));
  }

  private static boolean learnsAddresses(State state) {
    return state.setup().hosts().changing() || state.isElastic();
  }
}
