package io.supervised.faults.check.evidence;

import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How long a child may be silent.
 *
 * @param longest while nodes that are enough to run children run and hear each other; less time is nobody's fault
 * @param pause a process that stands still for longer than this is one that does not run
 * @param leastNodes how many nodes of a cluster must be there to run children, regardless of which nodes are members
 * @param listed the nodes on the host list, which alone vote; empty if all are on it
 * @param trustsRefusals whether a refused connection proves a death, so that half of the voters can continue
 */
public record SilenceLimit(
    Duration longest, Duration pause, int leastNodes, Set<String> listed, boolean trustsRefusals) {

  /** For a cluster whose nodes are all listed, and trust refusals. */
  public SilenceLimit(Duration longest, Duration pause, int leastNodes) {
    this(longest, pause, leastNodes, Set.of(), true);
  }

  /** Those of the nodes that are on the host list. */
  public Set<String> listedAmong(Set<String> nodes) {
    return nodes.stream()
        .filter(node -> listed.isEmpty() || listed.contains(node))
        .collect(Collectors.toSet());
  }

  /** Any silence is excused. */
  public static final SilenceLimit NONE =
      new SilenceLimit(Duration.ofNanos(Long.MAX_VALUE), Duration.ofSeconds(1), 1);
}
