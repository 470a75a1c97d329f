package io.supervised.engine.segment.placement;

import io.supervised.engine.core.member.Member;
import io.supervised.engine.segment.DeclaredChild;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Decides whether a call waits for a child that this node declares, and that its holder reports as absent. A holder without the bean does so until a
 * node with the bean has started the child. Thread-safe.
 */
public final class AddedChildren {

  private final Map<String, String> beansByChild = new HashMap<>();

  /** The children for which a call has asked since the last {@link #check}. */
  private final Set<String> asked = ConcurrentHashMap.newKeySet();

  private final Set<String> terminated = ConcurrentHashMap.newKeySet();

  /** Takes the children that the beans of this node declare, except for per-node children. */
  public AddedChildren(List<DeclaredChild> declared) {
    declared.forEach(child -> beansByChild.put(child.name(), child.spec().bean()));
  }

  /**
   * Whether the child may be absent only because it has not been started yet. A report of its absence can also arrive after the start, so the result
   * stays true until a {@link #check} finds it terminated, or all members have its bean. Never blocks.
   */
  public boolean mayBeUnstarted(String child, List<Member> members) {
    String bean = beansByChild.get(child);
    if (bean == null || members.stream().noneMatch(member -> BeanLabels.lacks(member, bean))) {
      return false;
    }
    asked.add(child);
    return !terminated.contains(child);
  }

  /**
   * Looks up the children for which a call has asked. The others are left out, because members can lack a bean permanently.
   *
   * @param isTerminated reads the entry of a child, and may block
   */
  public void check(Predicate<String> isTerminated) {
    for (String child : List.copyOf(asked)) {
      asked.remove(child);
      if (isTerminated.test(child)) {
        terminated.add(child);
      } else {
        terminated.remove(child);
      }
    }
  }
}
