package io.supervised.engine.node.event;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/**
 * Receives node and child events. Called in order, on one thread of the supervisor. Its exceptions are logged, and while it blocks, it
 * delays later events but nothing else.
 */
@FunctionalInterface
public interface SupervisorListener {

  /** Ignores all events. */
  SupervisorListener NONE = all();

  void onEvent(SupervisorEvent event);

  /**
   * Whether the listener needs the events of children on other nodes, whose names end in {@code Anywhere}. Called once, when the node has
   * joined. If one listener of a node needs them, all receive them.
   */
  default boolean watchesCluster() {
    return false;
  }

  /**
   * Whether the listener needs {@code ChildStarted} and {@code ChildStopped} at present, each of which wakes its thread. Called for each of them, on
   * any thread, and must not block. If one listener of a node needs them, all receive them.
   */
  default boolean watchesActivations() {
    return true;
  }

  /** The accessible methods of a supervised bean that observe node events, in the order of their notification. */
  record NodeObservers(List<Method> up, List<Method> down) {
    public static final NodeObservers NONE = new NodeObservers(List.of(), List.of());
  }

  /** Called once for each supervised bean, on any thread, and must not block. */
  default NodeObservers nodeObservers(Class<?> bean) {
    return NodeObservers.NONE;
  }

  /** The event history that this listener keeps. */
  default Optional<EventHistory> history() {
    return Optional.empty();
  }

  /** Combines listeners, which receive each event in the given order. At most one of them may keep a history. */
  static SupervisorListener all(SupervisorListener... listeners) {
    List<SupervisorListener> all = List.of(listeners);
    return new SupervisorListener() {
      @Override
      public void onEvent(SupervisorEvent event) {
        all.forEach(listener -> listener.onEvent(event));
      }

      @Override
      public boolean watchesCluster() {
        return all.stream().anyMatch(SupervisorListener::watchesCluster);
      }

      @Override
      public boolean watchesActivations() {
        for (SupervisorListener listener : all) {
          if (listener.watchesActivations()) {
            return true;
          }
        }
        return false;
      }

      @Override
      public NodeObservers nodeObservers(Class<?> bean) {
        return all.stream()
            .map(listener -> listener.nodeObservers(bean))
            .filter(found -> !found.equals(NodeObservers.NONE))
            .findFirst()
            .orElse(NodeObservers.NONE);
      }

      @Override
      public Optional<EventHistory> history() {
        return all.stream().flatMap(listener -> listener.history().stream()).findFirst();
      }
    };
  }
}
