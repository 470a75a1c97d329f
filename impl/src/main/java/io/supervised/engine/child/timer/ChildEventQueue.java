package io.supervised.engine.child.timer;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.timer.ScheduledWorkRunner.Work;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Delivers cluster events to one activation, one at a time and in order. Thread-safe. */
final class ChildEventQueue {

  private final Consumer<Work> scheduler;
  private final Deque<Work> pending = new ArrayDeque<>(1);

  /**
   * Creates an empty queue.
   *
   * @param scheduler runs a task as soon as the child is active and idle
   */
  ChildEventQueue(Consumer<Work> scheduler) {
    this.scheduler = scheduler;
  }

  void enqueue(Work delivery) {
    boolean first;
    synchronized (this) {
      first = pending.isEmpty();
      pending.add(delivery);
    }
    if (first) {
      scheduler.accept(this::deliverFirst);
    }
  }

  private void deliverFirst(Instance instance)
      throws InvocationTargetException, IllegalAccessException {
    try {
      next().runOn(instance);
    } finally {
      if (removeDelivered()) {
        scheduler.accept(this::deliverFirst);
      }
    }
  }

  private synchronized Work next() {
    return pending.element();
  }

  /** Removes an event only after its delivery, so that no later event overtakes it. */
  private synchronized boolean removeDelivered() {
    pending.remove();
    return !pending.isEmpty();
  }
}
