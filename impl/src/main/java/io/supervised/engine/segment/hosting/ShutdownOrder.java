package io.supervised.engine.segment.hosting;

import io.supervised.ClusterNode;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.State;
import io.supervised.engine.segment.group.GroupRoster;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides which children stop ahead of the others when this node shuts down and no other node takes them, so that a child that stops can
 * still call those that it depends on. Thread-safe.
 *
 * <p>A child of a group stops once no later child of that group runs on a node that is going. The rule has no memory: if a later child
 * still starts on a node that has not begun to stop, its predecessors start again.
 */
public final class ShutdownOrder {

  private final GroupWatch groups;
  private final GroupRoster roster;
  private final ChildHost children;
  private final Supplier<State> state;
  private final SegmentTable segments;
  private final SegmentThreads threads;
  private volatile boolean begun;
  private volatile boolean stopsCallers;

  ShutdownOrder(
      GroupWatch groups,
      ChildHost children,
      Supplier<State> state,
      SegmentTable segments,
      SegmentThreads threads) {
    this.groups = groups;
    this.roster = groups.roster();
    this.children = children;
    this.state = state;
    this.segments = segments;
    this.threads = threads;
  }

  /**
   * Begins to stop the groups, each from its last child.
   *
   * @param withCallers whether the children that neither belong to a group nor start on demand stop too
   */
  public void begin(boolean withCallers) {
    stopsCallers = withCallers;
    begun = true;
    if (withCallers) {
      threads.execute(
          () -> segments.values().forEach(segment -> segment.supervisor().reconcileAll()));
    }
    advance();
  }

  /** Stops the children whose turn has come. To be called periodically, because not every stop or departure changes an entry. */
  public void advance() {
    groups.membersChanged();
  }

  /** Whether all children that stop ahead of the others have stopped. */
  public boolean isComplete() {
    return runningInGroups().isEmpty()
        && !(stopsCallers && children.hasActivation(ShutdownOrder::isCaller));
  }

  /**
   * The children of groups that this node waits for. If all nodes are going, these include the children of the others, which may need
   * this node for their quorum.
   */
  public List<String> runningInGroups() {
    List<String> running = roster.groups().children().stream()
        .filter(this::runsOnGoingNode)
        .sorted()
        .toList();
    return running.isEmpty() || !state.get().hasDrainDestination()
        ? running
        : running.stream().filter(this::runsHere).toList();
  }

  boolean hasBegun() {
    return begun;
  }

  /** Whether a child must not run any more, once the shutdown {@link #hasBegun}. */
  boolean stops(String child, SupervisedBean bean) {
    return roster
        .groups()
        .of(child)
        .map(group -> group.after(child).stream().noneMatch(this::runsOnGoingNode))
        .orElse(stopsCallers && isCaller(bean));
  }

  private static boolean isCaller(SupervisedBean bean) {
    return bean.policy().onDemand().isEmpty();
  }

  private boolean runsHere(String child) {
    return children.activationOf(child).isPresent();
  }

  private boolean runsOnGoingNode(String child) {
    return runsHere(child)
        || roster.activeOn(child).filter(this::isOtherGoingNode).isPresent();
  }

  /** A node announces its shutdown as a drain. Without quorum, this node learns of no further stop. */
  private boolean isOtherGoingNode(ClusterNode node) {
    State now = state.get();
    return now.hasQuorum()
        && now.members().stream()
            .filter(member -> !member.id().equals(now.id()) && member.asNode().equals(node))
            .anyMatch(member -> now.isLeavingOrDraining(member.id()));
  }
}
