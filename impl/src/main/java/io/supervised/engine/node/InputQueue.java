package io.supervised.engine.node;

import io.supervised.engine.core.Input.Event;
import io.supervised.engine.core.Input.Received;
import io.supervised.engine.core.Input.RetryDue;
import io.supervised.engine.core.Input.SegmentClosed;
import io.supervised.engine.core.Input.SegmentIdle;
import io.supervised.engine.core.Input.SegmentOpened;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The input queue of the event loop. Segment events have the lowest priority, so that the lease is renewed in time however many segments
 * open. Messages from other nodes are dropped when the queue is full, because senders repeat the essential ones.
 */
final class InputQueue {

  static final int MAX_MESSAGES = 10_000;

  private final Lock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private final Queue<Event> urgent = new ArrayDeque<>();
  private final Queue<Event> segmentEvents = new ArrayDeque<>();

  void add(Event event) {
    lock.lock();
    try {
      if (event instanceof SegmentOpened
          || event instanceof SegmentClosed
          || event instanceof SegmentIdle
          || event instanceof RetryDue) {
        segmentEvents.add(event);
      } else if (!(event instanceof Received) || urgent.size() < MAX_MESSAGES) {
        urgent.add(event);
      }
      notEmpty.signal();
    } finally {
      lock.unlock();
    }
  }

  Event take() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (true) {
        Event next = urgent.isEmpty() ? segmentEvents.poll() : urgent.poll();
        if (next != null) {
          return next;
        }
        notEmpty.await();
      }
    } finally {
      lock.unlock();
    }
  }
}
