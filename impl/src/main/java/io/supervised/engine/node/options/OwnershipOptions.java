package io.supervised.engine.node.options;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.cluster.arbiter.TieBreaker;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Settings for the safety and speed of failover.
 *
 * @param lease how long a node may run children without a reply from the others; the same on all nodes
 * @param quorum how many of the possible node addresses a new cluster needs; by default all on one machine, otherwise a majority
 * @param trustsRefusals whether a refused connection proves that a node has died
 * @param available whether each side of a network partition runs all children, instead of only the side with quorum
 * @param tieBreaker decides between two equal halves
 * @param waitForSilent how long a new cluster waits for unresponsive listed hosts, which may hold data that it would lose
 * @param formatLevel the highest {@linkplain FormatGate format level} that this node announces
 */
public record OwnershipOptions(
    Duration lease,
    OptionalInt quorum,
    boolean trustsRefusals,
    boolean available,
    Optional<TieBreaker> tieBreaker,
    Duration waitForSilent,
    int formatLevel) {

  public static final Duration DEFAULT_WAIT_FOR_SILENT = Duration.ofSeconds(15);

  /** The options of a node without any configuration, which uses loopback discovery. */
  public static OwnershipOptions defaults() {
    return new OwnershipOptions(
        Duration.ofSeconds(3),
        OptionalInt.empty(),
        true,
        false,
        Optional.empty(),
        DEFAULT_WAIT_FOR_SILENT,
        FormatGate.CURRENT);
  }
}
