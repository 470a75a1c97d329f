package io.supervised.engine.node;

import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.event.SupervisorListener.NodeObservers;
import io.supervised.engine.registry.history.KnownMembers;
import io.supervised.engine.segment.ChildController;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Delivers node events to the children that observe them. The entry of a child records the members of which it has
 * been told, so that its next activation continues from there, on any node. Thread-safe.
 */
final class NodeEventFeed {

  /** A child that has missed more changes receives only the net result of the older ones. */
  private static final int RETAINED_CHANGES = 64;

  private final SupervisorListener listener;
  private final Supplier<SegmentHost> segments;
  private final List<KnownMembers> recent = new ArrayList<>(List.of(KnownMembers.NONE));
  private final Map<Class<?>, NodeObservers> observers = new ConcurrentHashMap<>();
  private final Map<LiveChild, MembersCursor> cursors = new ConcurrentHashMap<>();

  NodeEventFeed(SupervisorListener listener, Supplier<SegmentHost> segments) {
    this.listener = listener;
    this.segments = segments;
  }

  /** Follows the node events of a change, on their thread. */
  synchronized void publish(KnownMembers members) {
    if (recent.size() == RETAINED_CHANGES) {
      recent.remove(0);
    }
    recent.add(members);
    cursors.values().forEach(cursor -> cursor.advance(List.of(members)));
  }

  /** Called before the activation runs any code, so the subscription precedes the report of its start. */
  void starting(LiveChild child) {
    NodeObservers methods = observers.computeIfAbsent(child.bean().type(), listener::nodeObservers);
    if (!methods.equals(NodeObservers.NONE)) {
      KnownMembers present = latest();
      segments
          .get()
          .withController(
              child.plan(), controller -> subscribe(child, methods, controller, present));
    }
  }

  private synchronized KnownMembers latest() {
    return recent.get(recent.size() - 1);
  }

  private synchronized void subscribe(
      LiveChild child, NodeObservers methods, ChildController controller, KnownMembers present) {
    KnownMembers known = child.bean().everyNode() ? present : controller.knownMembers();
    if (known.equals(KnownMembers.NONE)) {
      // An entry that 0.1.0-M6 has stored lacks the members, but a child cannot have heard of the
      // end of its own node.
      ClusterNode former = controller.entry().child().map(ChildInfo::node).orElse(child.node());
      known = recent.subList(0, recent.indexOf(present) + 1).stream()
          .filter(members -> members.nodes().contains(former))
          .reduce(present, (earlier, later) -> later);
      controller.recordMembers(child.token(), known);
    }
    MembersCursor cursor = new MembersCursor(
        child.node(),
        known,
        (node, after) -> deliver(
            child, after.nodes().contains(node) ? methods.up() : methods.down(), node, after));
    cursor.advance(recent);
    cursors.put(child, cursor);
  }

  private void deliver(
      LiveChild child, List<Method> methods, ClusterNode node, KnownMembers after) {
    child.timers().dispatchEvent(methods, node, () -> {
      if (!child.bean().everyNode()) {
        segments
            .get()
            .withController(
                child.plan(), controller -> controller.recordMembers(child.token(), after));
      }
    });
  }

  void ended(LiveChild child) {
    if (!NodeObservers.NONE.equals(observers.get(child.bean().type()))) {
      cursors.remove(child);
      // Its subscription may still be queued.
      segments.get().withController(child.plan(), controller -> cursors.remove(child));
    }
  }
}
