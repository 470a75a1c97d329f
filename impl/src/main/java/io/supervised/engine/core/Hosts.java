package io.supervised.engine.core;

import java.util.List;

/**
 * The addresses at which nodes of this cluster may be, and how many of them a new cluster needs.
 *
 * <p>One dial: a cluster begins with {@code quorum} addresses, and its leases need grants from so many that no two groups
 * can have both. With all of them as the quorum, a cluster runs down to one node, and begins only once every other address
 * answers or refuses; with a majority, it begins and runs with a majority.
 *
 * <p>Where addresses come and go, as those of pods, there are never more nodes at a time than two groups that both have the quorum would need.
 *
 * @param addresses of all nodes, this one included; if they change, those that are known
 * @param quorum how many of them a new cluster needs, 1 to all
 * @param patience how long a new cluster waits for addresses that are silent: a node there may only be cut off, and know what the
 *     others would forget; in milliseconds
 * @param changing whether addresses come and go
 * @param claimMillis how long a claim in the database is valid; 0 without {@link DatabaseArbitration}
 */
public record Hosts(
    List<Address> addresses, int quorum, long patience, boolean changing, long claimMillis) {

  private static final int FEW = 5;

  public Hosts {
    addresses = List.copyOf(addresses);
  }

  /** A list that never changes. */
  public Hosts(List<Address> addresses, int quorum, long patience) {
    this(addresses, quorum, patience, false, 0);
  }

  Hosts at(List<Address> found) {
    return new Hosts(found, quorum, patience, changing, claimMillis);
  }

  boolean hasDatabase() {
    return claimMillis > 0;
  }

  /** How many nodes there can be at a time. */
  public int most() {
    return changing ? 2 * quorum - 1 : addresses.size();
  }

  /**
   * How many members grant leases and vote on the next epoch: five, or more where leases need grants from more addresses than that, or
   * from all five. Lists for which five are just enough keep them, since nodes of the first release count so.
   */
  int witnesses() {
    int enough = 2 * floor() - 1;
    return changing || floor() > FEW ? Math.max(FEW, enough) : FEW;
  }

  /**
   * The quorum in {@link ClusterSettings}. Nodes of the first release know five voters and no more, so that where there are more, neither
   * takes the other for one of its cluster.
   *
   * @param places the addresses as text
   */
  public String describe(String places) {
    String voters = witnesses() > FEW ? " (" + witnesses() + " vote)" : "";
    return quorum + voters + " of " + places;
  }

  boolean needsAll() {
    return quorum == most();
  }

  /** From how many addresses a lease must be granted. */
  int floor() {
    return most() - quorum + 1;
  }
}
