package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.Contact;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Explains to users which nodes a new node is waiting for while it has neither found nor bootstrapped a cluster. See
 * {@link BootstrapQuorum}.
 */
public final class AwaitedNodes {

  private final State state;
  private final ClusterHosts hosts;
  private final Set<NodeId> candidates;

  /** Uses the state of the new node. */
  public AwaitedNodes(State state) {
    this.state = state;
    this.hosts = state.config().hosts();
    this.candidates = BootstrapQuorum.holders(state, BootstrapQuorum.candidates(state));
  }

  /** The addresses at which nodes are awaited before this node can bootstrap with those it has found. */
  public List<Address> addresses() {
    if (hosts.hasDatabase()) {
      return state.nodeTable().rows().values().stream()
          .map(each -> each.row().address())
          .filter(address -> !address.equals(state.self().address())) // a previous incarnation
          .distinct()
          .toList();
    }
    if (BootstrapQuorum.isUnlisted(state)) {
      return hosts.addresses();
    }
    if (hosts.needsAll()) {
      return uncovered();
    }
    return areTooFew() ? others(this::isNotHere) : List.of();
  }

  private boolean isNotHere(Address address) {
    return !BootstrapQuorum.isOneOf(candidates, state.peers().at(address));
  }

  /**
   * The addresses that may have more data although enough nodes for a bootstrap are present: they do not refuse connections, or
   * have a disk.
   */
  public List<Address> silent() {
    if (state.config().disks()) {
      return areTooFew() ? List.of() : others(this::isNotHere);
    }
    return hosts.needsAll() || areTooFew() ? List.of() : uncovered();
  }

  /**
   * Describes what prevents this node from bootstrapping a cluster.
   *
   * @param names formats an address as users know it
   */
  public String describeMissing(Function<Address, String> names) {
    if (LinkWatcher.isCandidate(state)) {
      return "a running cluster responds, but admits this node only when every member reaches it;"
          + " check routes and firewalls between the nodes that SUPV04700 names";
    }
    if (hosts.hasDatabase()) {
      return "the other nodes in table supervised_nodes are "
          + addresses().stream().map(names).toList()
          + "; check that they and this node can reach each other and the database";
    }
    if (BootstrapQuorum.isUnlisted(state)) {
      return "this node is not in supervised.transport.hosts, so it can only join a running cluster of "
          + addresses().stream().map(names).toList() + " whose members all run this release";
    }
    if (!hosts.needsAll() && areTooFew()) {
      return "a new cluster needs " + hosts.quorum() + " of "
          + hosts.addresses().stream().map(names).toList()
          + " (supervised.quorum.size), and of these only " + present() + " are reachable"
          + (state.isElastic() ? " and have this list" : "");
    }
    List<String> silent = uncovered().stream().map(names).toList();
    return silent.isEmpty()
        ? "a member may be stopped or too busy to respond; restart this node, or raise"
            + " supervised.node.start-timeout"
        : "no response from " + silent
            + ", where a node may be running; start the nodes there, or restore the connection. Stop a hung process"
            + " there only if a store has its data, or the data may be lost";
  }

  private boolean areTooFew() {
    return present() < hosts.quorum();
  }

  private long present() {
    return BootstrapQuorum.countAddresses(state, candidates);
  }

  private List<Address> uncovered() {
    return others(address -> {
      Contact contact = state.peers().contacts().get(address);
      return contact == null
          || !(contact.isVacant() || BootstrapQuorum.isOneOf(candidates, contact.node()));
    });
  }

  private List<Address> others(Predicate<Address> which) {
    return hosts.addresses().stream()
        .filter(address -> !address.equals(state.self().address()) && which.test(address))
        .toList();
  }
}
