package io.supervised.engine.segment.directory;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.segment.OperationLog;
import java.util.List;
import java.util.function.Supplier;

/** Checks the node names that callers supply against the membership. */
public record NodeNameValidator(Supplier<State> state, ChildNames names, KnownNodes known) {

  /**
   * Checks the name of a per-node child. A node that has been a member is accepted, because it may return.
   *
   * @throws io.supervised.NoSuchChildException if no such node was ever seen
   */
  public void check(String child) {
    String node = names.nodeIn(child);
    if (node != null && lacks(node) && !known.hasSeen(node)) {
      throw OperationLog.LOG.noSuchNode(child, node, members());
    }
  }

  /** Warns, once for each node, that a child cannot run until that node is a member. */
  public void warnIfAbsent(String child, String node) {
    if (lacks(node) && known.await(node)) {
      OperationLog.LOG.waitsForNode(child, node, members());
    }
  }

  /** Without quorum, this node cannot know that a node is absent. */
  private boolean lacks(String node) {
    State now = state.get();
    return now.hasQuorum() && now.memberNamed(node).isEmpty();
  }

  private List<String> members() {
    return state.get().members().stream().map(Member::name).toList();
  }
}
