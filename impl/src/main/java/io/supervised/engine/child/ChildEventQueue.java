package io.supervised.engine.child;

import io.supervised.engine.bean.InstanceFactory.Instance;
import io.supervised.engine.child.TimedRun.Work;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Delivers cluster events to one activation, one at a time and in order. Thread-safe. */
final class ChildEventQueue {

  private final Consumer<Work> turns;
  private final Deque<Work> untold = new ArrayDeque<>(1);

  /**
   * Creates an empty queue.
   *
   * @param turns runs a task as soon as the child is active and idle
   */
  ChildEventQueue(Consumer<Work> turns) {
    this.turns = turns;
  }

  void tell(Work hearing) {
    boolean first;
    synchronized (this) {
      first = untold.isEmpty();
      untold.add(hearing);
    }
    if (first) {
      turns.accept(this::first);
    }
  }

  private void first(Instance instance) throws InvocationTargetException, IllegalAccessException {
    try {
      next().on(instance);
    } finally {
      if (hasMore()) {
        turns.accept(this::first);
      }
    }
  }

  private synchronized Work next() {
    return untold.element();
  }

  /** Removes an event only after its delivery, so that no later event overtakes it. */
  private synchronized boolean hasMore() {
    untold.remove();
    return !untold.isEmpty();
  }
}
