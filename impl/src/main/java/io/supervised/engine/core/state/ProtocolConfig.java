package io.supervised.engine.core.state;

import io.supervised.engine.core.member.ClusterHosts;

/**
 * The configuration that a node receives before it starts.
 *
 * @param tieBreaker whether an arbiter decides between two equal partitions
 * @param available whether every partition runs all children, instead of at most one partition
 * @param disks whether each host restores its data from its own disk, so that any host may have data that the others lack, even
 *     one where no node answers yet
 * @param limits of the moves, while this node leads
 */
public record ProtocolConfig(
    Timing timing,
    ClusterHosts hosts,
    boolean tieBreaker,
    boolean available,
    boolean disks,
    MoveLimits limits) {

  public ProtocolConfig with(ClusterHosts other) {
    return new ProtocolConfig(timing, other, tieBreaker, available, disks, limits);
  }
}
