package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect.Reach;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Message.Neighbours;
import io.supervised.engine.core.state.Contact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Exchanges addresses between nodes that no host list contains. DNS answers may be incomplete, late and different on each node,
 * so a node that looks for a cluster is sent the addresses of others.
 */
final class AddressExchange {

  private AddressExchange() {}

  /** Handles the addresses that this node's network currently knows. */
  static Step onHostsFound(State state, List<Address> addresses) {
    ClusterHosts hosts = state.config().hosts();
    State found = hosts.changing() ? state.with(hosts.at(addresses)) : state;
    if (!state.isElastic()) {
      return Step.of(found);
    }
    Map<Address, Contact> contacts = new TreeMap<>(state.peers().contacts());
    contacts.keySet().retainAll(Set.copyOf(addresses));
    return Step.of(found.with(
        state.peers().withContactsAndCandidates(contacts, state.peers().candidates())));
  }

  /** Sends the responsive addresses to a node that looks for a cluster. */
  static Step sendNeighbours(State state, NodeId candidate) {
    if (!sendsNeighbours(state)) {
      return Step.of(state);
    }
    List<Address> responsive = new ArrayList<>();
    state.peers().contacts().forEach((address, contact) -> {
      if (!contact.isVacant()) {
        responsive.add(address);
      }
    });
    return Step.of(state, new Send(candidate, new Neighbours(responsive)));
  }

  static Step onNeighbours(State state, Neighbours neighbours) {
    return reach(state, neighbours.addresses());
  }

  /** Members must be able to reach each other, however each of them was found. */
  static Step onEpochInstalled(State state, EpochRecord epoch) {
    return reach(state, epoch.members().stream().map(Member::address).toList());
  }

  private static Step reach(State state, Collection<Address> addresses) {
    if (!learnsAddresses(state)) {
      return Step.of(state);
    }
    Set<Address> unknown = new LinkedHashSet<>(addresses);
    state.config().hosts().addresses().forEach(unknown::remove);
    return unknown.isEmpty() ? Step.of(state) : Step.of(state, new Reach(List.copyOf(unknown)));
  }

  /** With a database, the answer mainly shows that a cluster is alive, and a few answers do that. */
  private static boolean sendsNeighbours(State state) {
    ClusterHosts hosts = state.config().hosts();
    return hosts.hasDatabase()
        ? state.isVoter(state.id())
        : hosts.changing() || (state.isElastic() && state.epoch() != null);
  }

  private static boolean learnsAddresses(State state) {
    return state.config().hosts().changing() || state.isElastic();
  }
}
