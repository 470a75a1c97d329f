package io.supervised.engine.segment.hosting;

import io.supervised.ClusterNode;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.segment.group.ChildGroup;
import io.supervised.engine.segment.group.ChildGroups;
import io.supervised.engine.segment.group.GroupDependencies;
import io.supervised.engine.segment.group.GroupRoster;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Notifies the local children of a group of changes to the group's other children. Thread-safe. */
final class GroupWatch {

  private final GroupRoster roster;
  private final ChildRegistry registry;
  private final SegmentThreads threads;
  private final Consumer<String> reconcile;

  /**
   * Watches the children of groups.
   *
   * @param reconcile reconciles a child that runs here or should; called on the thread of the segments
   */
  GroupWatch(
      ChildGroups groups,
      ChildRegistry registry,
      SegmentThreads threads,
      Consumer<String> reconcile) {
    this.roster = new GroupRoster(groups);
    this.registry = registry;
    this.threads = threads;
    this.reconcile = reconcile;
  }

  private boolean hasNoGroups() {
    return roster.groups().children().isEmpty();
  }

  /** Subscribes to all subsequent writes; the registry must be open. */
  void begin() {
    if (!hasNoGroups()) {
      registry.watch(roster.groups()::has, this::onEntry);
    }
  }

  /**
   * Reads and reconciles all grouped children, because a merge of data grid partitions does not report every change. To
   * be called periodically.
   */
  void reconcileAll() {
    if (!hasNoGroups()) {
      threads.poll(this, () -> {
        read();
        membersChanged();
      });
    }
  }

  /** Reads the entries of all grouped children, which may block. */
  void read() {
    for (String child : roster.groups().children()) {
      registry.locate(child).cachedEntry().ifPresent(known -> onEntry(child, known));
    }
  }

  void onEntry(String child, ChildEntry entry) {
    if (roster.learn(child, entry)) {
      threads.execute(() ->
          roster.groups().of(child).map(ChildGroup::children).orElseThrow().forEach(reconcile));
    }
  }

  /** Reconciles all grouped children, because the membership determines which of them count as running. */
  void membersChanged() {
    if (!hasNoGroups()) {
      threads.execute(() -> roster.groups().children().forEach(reconcile));
    }
  }

  Optional<GroupDependencies> dependenciesOf(String child, Predicate<ClusterNode> isMember) {
    return roster.dependenciesOf(child, isMember);
  }
}
