package io.supervised.engine.segment.group;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.history.GroupStatus;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The newest entry that this node has seen for each child that belongs to a group. Thread-safe. */
public final class GroupRoster {

  private final ChildGroups groups;
  private final Map<String, ChildEntry> newest = new ConcurrentHashMap<>();

  public GroupRoster(ChildGroups groups) {
    this.groups = groups;
  }

  public ChildGroups groups() {
    return groups;
  }

  /** Records an entry; false if it is not newer, or its child belongs to no group. */
  public boolean learn(String child, ChildEntry entry) {
    ChildEntry before = newest.get(child);
    if (!groups.has(child)
        || !entry.describesChild()
        || (before != null && !isNewer(entry, before))) {
      return false;
    }
    newest.merge(child, entry, (known, received) -> isNewer(received, known) ? received : known);
    return true;
  }

  /** The versions of different segments are not comparable, so the move count decides first. */
  private static boolean isNewer(ChildEntry entry, ChildEntry other) {
    return entry.moves() == other.moves()
        ? entry.isNewerThan(other)
        : entry.moves() > other.moves();
  }

  Optional<ChildEntry> of(String child) {
    return Optional.ofNullable(newest.get(child));
  }

  /** The node that has reported a child as active, unless a later report says otherwise. */
  public Optional<ClusterNode> activeOn(String child) {
    return of(child)
        .filter(ChildEntry::shouldRun)
        .map(ChildEntry::report)
        .filter(report -> report.state() == ChildState.ACTIVE)
        .map(ChildInfo::node);
  }

  GroupStatus status(String child) {
    return of(child).map(entry -> entry.history().groupStatus()).orElse(GroupStatus.NONE);
  }

  /** A child's ties to the rest of its group, if it belongs to one. */
  public Optional<GroupDependencies> dependenciesOf(String child, Predicate<ClusterNode> isMember) {
    return groups.of(child).map(group -> new GroupDependencies(group, child, this, isMember));
  }
}
