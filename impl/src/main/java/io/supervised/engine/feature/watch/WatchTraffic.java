package io.supervised.engine.feature.watch;

import io.supervised.engine.core.member.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The watches of one node, for a test that waits until all have seen the latest change. Reading it is not atomic, so a
 * cluster is idle only if two readings in a row are idle and equal.
 *
 * @param open the child of each interest of this node; a watch that is not waiting has an interest that no holder knows
 * @param current the interests at this node whose version is not outdated
 * @param submitted the number of tasks for reads, conditions, subscribers and dependent actions so far
 * @param ended the number of those that have ended
 */
public record WatchTraffic(
    Map<Watcher, String> open, Set<Watcher> current, long submitted, long ended) {

  /** Identifies an interest in the cluster. */
  public record Watcher(NodeId node, long watch) {}

  /** Whether no notice, read or signal is pending on these nodes. */
  public static boolean isIdle(List<WatchTraffic> nodes) {
    return nodes.stream().allMatch(node -> node.submitted == node.ended)
        && busy(nodes).findAny().isEmpty();
  }

  /** The children whose watchers may not have seen their present state. */
  public static Stream<String> busy(List<WatchTraffic> nodes) {
    return nodes.stream()
        .flatMap(node -> node.open.entrySet().stream())
        .filter(open -> nodes.stream().noneMatch(node -> node.current.contains(open.getKey())))
        .map(Map.Entry::getValue);
  }
}
