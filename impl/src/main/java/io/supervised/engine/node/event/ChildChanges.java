package io.supervised.engine.node.event;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives the lifecycle changes of children from successive entries. After a failover, the new holder reports the start, but no node
 * reports the preceding stop. Not thread-safe.
 */
public final class ChildChanges {

  private final Map<String, Seen> children = new HashMap<>();

  private record Seen(ChildInfo child, boolean running) {}

  /** A lifecycle change of a child. */
  public sealed interface Change {

    record Started(ChildInfo child) implements Change {}

    record Stopped(ChildInfo child) implements Change {}

    /** The child has started on a different node. */
    record Moved(ChildInfo child, ClusterNode from) implements Change {}

    /** The child has crashed and will be restarted. */
    record Crashed(ChildInfo child) implements Change {}

    record GivenUp(ChildInfo child) implements Change {}
  }

  /** Records a child that is already running. */
  public void begin(ChildInfo child) {
    children.put(child.name(), new Seen(child, true));
  }

  /**
   * Returns the changes that an update of a child's entry implies.
   *
   * @param now empty if the child has ceased to exist
   */
  public List<Change> changed(String name, Optional<ChildInfo> now) {
    Seen before = children.get(name);
    if (now.isEmpty()) {
      children.remove(name);
      return stopped(before);
    }
    ChildInfo child = now.get();
    return switch (child.state()) {
      case ACTIVE -> onActive(before, child);
      case RESTARTING, GIVEN_UP -> onInactive(before, child);
      case STARTING -> onStarting(before, child);
      case MOVING ->
        isHandoff(before, child) ? onInactive(before, child) : onStarting(before, child);
    };
  }

  private List<Change> onActive(@Nullable Seen before, ChildInfo child) {
    if (before != null && !isLater(child, before.child())) {
      return List.of();
    }
    children.put(child.name(), new Seen(child, true));
    List<Change> changes = stopped(before);
    changes.add(new Change.Started(child));
    if (before != null && !before.child().node().equals(child.node())) {
      changes.add(new Change.Moved(child, before.child().node()));
    }
    return changes;
  }

  private List<Change> onInactive(@Nullable Seen before, ChildInfo child) {
    if (before != null && (isLater(before.child(), child) || isKnown(before, child))) {
      return List.of();
    }
    children.put(child.name(), new Seen(child, false));
    List<Change> changes = stopped(before);
    if (child.state() == ChildState.GIVEN_UP) {
      changes.add(new Change.GivenUp(child));
    } else if (child.reason().isPresent()) {
      changes.add(new Change.Crashed(child));
    }
    return changes;
  }

  private static boolean isHandoff(@Nullable Seen before, ChildInfo child) {
    return before != null && before.child().token().equals(child.token());
  }

  private static boolean isKnown(Seen before, ChildInfo child) {
    return !before.running()
        && before.child().state() == child.state()
        && before.child().token().equals(child.token());
  }

  /** Handles a new start of the child by a user. */
  private List<Change> onStarting(@Nullable Seen before, ChildInfo child) {
    if (before != null && isLater(before.child(), child)) {
      return List.of();
    }
    children.remove(child.name());
    return stopped(before);
  }

  private static List<Change> stopped(@Nullable Seen before) {
    List<Change> changes = new ArrayList<>();
    if (before != null && before.running()) {
      changes.add(new Change.Stopped(before.child()));
    }
    return changes;
  }

  private static boolean isLater(ChildInfo one, ChildInfo other) {
    return one.token().compareTo(other.token()) > 0;
  }

  /** Handles the end of a node's incarnation, which stops its children. */
  public List<Change> onNodeDown(ClusterNode node) {
    List<Change> changes = new ArrayList<>();
    children.replaceAll((name, seen) -> {
      if (!seen.running() || !seen.child().node().equals(node)) {
        return seen;
      }
      changes.add(new Change.Stopped(seen.child()));
      return new Seen(seen.child(), false);
    });
    return changes;
  }
}
