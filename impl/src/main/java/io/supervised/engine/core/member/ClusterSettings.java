package io.supervised.engine.core.member;

import java.util.ArrayList;
import java.util.List;

/**
 * The settings on which all members must agree.
 *
 * @param segments how many segments names hash to
 * @param registry how the children's states are kept: {@code replicated} or {@code distributed}
 * @param wire version of the messages
 * @param lease length of a lease in milliseconds
 * @param quorum how many of which addresses a new cluster needs, as text: {@code 2 of a:17800,b:17800}, {@code 2 of
 *     dns:shop:17800}, or {@code 20 of 127.0.0.1:17800-17819}
 * @param tieBreaker the arbiter between two equal partitions: {@code none} or {@code jdbc}
 * @param partition the behaviour of a partition without quorum: {@code safe} or {@code available}
 * @param eligible which nodes may run children that are not their own, as text
 */
public record ClusterSettings(
    int segments,
    String registry,
    int wire,
    long lease,
    String quorum,
    String tieBreaker,
    String partition,
    String eligible) {

  /** Replaces the quorum of a node that is not on its host list. */
  public static final String UNLISTED = "unlisted";

  /** Stands for the addresses of nodes that register in a database. */
  public static final String DATABASE = "database";

  private static final String OF = " of ";
  private static final String DNS = "dns:";
  private static final String RANGE = "\\S+:\\d+-\\d+";

  /** Each setting in which {@code other} differs, with both values; empty if they agree. */
  public List<String> differencesFrom(ClusterSettings other) {
    List<String> differences = new ArrayList<>();
    compare(differences, "supervised.segments", segments, other.segments);
    compare(differences, "supervised.registry", registry, other.registry);
    compare(differences, "wire version", wire, other.wire);
    compare(differences, "supervised.lease.duration in ms", lease, other.lease);
    compareQuorum(differences, quorum, other.quorum);
    compare(differences, "supervised.quorum.tie-breaker", tieBreaker, other.tieBreaker);
    compare(differences, "supervised.partition", partition, other.partition);
    compare(differences, "supervised.nodes.eligible", eligible, other.eligible);
    return differences;
  }

  public ClusterSettings withQuorumOf(ClusterSettings other) {
    return new ClusterSettings(
        segments, registry, wire, lease, other.quorum, tieBreaker, partition, eligible);
  }

  /** Reports only the addresses if they differ, because a different quorum size is then merely a consequence. */
  private static void compareQuorum(List<String> differences, String here, String there) {
    String addressesHere = addresses(here);
    String addressesThere = addresses(there);
    if (here.startsWith(UNLISTED) != there.startsWith(UNLISTED)) {
      differences.add(
          "a node outside supervised.transport.hosts needs format level 2 and this release on all members");
    } else if (addressesHere.equals(addressesThere)) {
      compare(differences, "supervised.quorum.size", here, there);
    } else {
      compare(differences, keyOf(addressesHere, addressesThere), addressesHere, addressesThere);
    }
  }

  private static String keyOf(String here, String there) {
    if (here.equals(DATABASE) || there.equals(DATABASE)) {
      return "supervised.transport.data-source";
    }
    if (here.startsWith(DNS) || there.startsWith(DNS)) {
      return "supervised.transport.dns";
    }
    return here.matches(RANGE) && there.matches(RANGE)
        ? "supervised.transport.port or supervised.transport.port-range"
        : "supervised.transport.hosts";
  }

  /** Empty if a node uses another format: malformed input must not crash this node. */
  private static String addresses(String quorum) {
    int at = quorum.indexOf(OF);
    return at < 0 ? "" : quorum.substring(at + OF.length());
  }

  private static void compare(List<String> differences, String key, Object here, Object there) {
    if (!here.equals(there)) {
      differences.add(key + " is " + here + " here and " + there + " there");
    }
  }
}
