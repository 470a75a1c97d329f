package io.supervised.engine.core.state;

import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message.Links;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of the links between nodes. Times are local and monotonic.
 *
 * @param byNode the latest report of each member, including this node, and of each candidate for admission
 * @param grid the nodes that respond in the data grid; null if the grid is not probed
 * @param sentAt when this node last sent its report, or as a candidate replied to one
 * @param excluded the member that this leader last ordered to resign
 * @param excludedAt when it did so
 */
public record LinkReports(
    Map<NodeId, Report> byNode,
    @Nullable Set<UUID> grid,
    long sentAt,
    NodeId excluded,
    long excludedAt) {

  public static final LinkReports NONE =
      new LinkReports(Map.of(), null, Long.MIN_VALUE / 2, NodeId.NONE, Long.MIN_VALUE / 2);

  /**
   * The latest report of one node.
   *
   * @param steadySince since when its reports have arrived without a gap
   * @param changedAt when it first reported these nodes
   * @param last when its latest report arrived
   */
  public record Report(Links links, long steadySince, long changedAt, long last) {}

  /** The node's report, unless it is overdue. */
  public @Nullable Report current(NodeId node, Timing timing, long now) {
    Report report = byNode.get(node);
    return report != null && now - report.last() <= timing.linkSilentAfter() ? report : null;
  }

  public LinkReports reporting(NodeId node, Links links, Timing timing, long now) {
    Report before = current(node, timing, now);
    Report report = before == null || before.links().isReply() != links.isReply()
        ? new Report(links, now, now, now)
        : new Report(
            links,
            now - before.last() > 2 * timing.renewEvery() ? now : before.steadySince(),
            before.links().hasSameNodes(links) ? before.changedAt() : now,
            now);
    Map<NodeId, Report> changed = new TreeMap<>(byNode);
    changed.put(node, report);
    return with(changed);
  }

  public LinkReports retaining(Predicate<NodeId> nodes) {
    Map<NodeId, Report> changed = new TreeMap<>(byNode);
    return changed.keySet().removeIf(nodes.negate()) ? with(changed) : this;
  }

  private LinkReports with(Map<NodeId, Report> changed) {
    return new LinkReports(
        Collections.unmodifiableMap(changed), grid, sentAt, excluded, excludedAt);
  }

  public LinkReports inGrid(@Nullable Set<UUID> responding) {
    return new LinkReports(byNode, responding, sentAt, excluded, excludedAt);
  }

  public LinkReports sending(long now) {
    return new LinkReports(byNode, grid, now, excluded, excludedAt);
  }

  public LinkReports excluding(NodeId member, long now) {
    return new LinkReports(byNode, grid, sentAt, member, now);
  }
}
