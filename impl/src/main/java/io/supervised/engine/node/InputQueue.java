package io.supervised.engine.node;

import io.supervised.engine.core.Input.Event;
import io.supervised.engine.core.Input.Received;
import io.supervised.engine.core.Input.RetryDue;
import io.supervised.engine.core.Input.SegmentClosed;
import io.supervised.engine.core.Input.SegmentIdle;
import io.supervised.engine.core.Input.SegmentOpened;
import io.supervised.engine.core.Input.Tick;
import io.supervised.engine.core.Message;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The input queue of the event loop. Segment events have the lowest priority, so that the lease is renewed in time however many segments
 * open. Messages from other nodes are dropped when the queue is full, because senders repeat the essential ones.
 *
 * <p>A tick or a message replaces a queued one that it repeats. Otherwise repetitions would accumulate on a node that is short of CPU, and delay each
 * renewal until it is useless.
 */
final class InputQueue {

  static final int MAX_MESSAGES = 10_000;

  private final Lock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private final Map<Object, Event> urgent = new LinkedHashMap<>();
  private final Queue<Event> segmentEvents = new ArrayDeque<>();

  /** Whether a tick is being processed. Another one is dropped meanwhile, or slow ticks would leave no time for segment events. */
  private boolean ticking;

  void add(Event event) {
    Object subject = subjectOf(event);
    lock.lock();
    try {
      if (event instanceof SegmentOpened
          || event instanceof SegmentClosed
          || event instanceof SegmentIdle
          || event instanceof RetryDue) {
        segmentEvents.add(event);
      } else if (event instanceof Received
          ? urgent.size() < MAX_MESSAGES
          : !(ticking && event instanceof Tick)) {
        urgent.put(subject, event);
      }
      notEmpty.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Equal for the inputs of which only the latest matters. */
  private static Object subjectOf(Event event) {
    if (event instanceof Received received) {
      Message message = received.message();
      return List.of(
          received.from(),
          message instanceof Message.Renew || message instanceof Message.Links
              ? message.getClass()
              : message);
    }
    return event instanceof Tick ? Tick.class : new Object();
  }

  /** Waits for the next input. The caller must have processed the previous one. */
  Event take() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      ticking = false;
      while (true) {
        Event next = poll();
        if (next != null) {
          ticking = next instanceof Tick;
          return next;
        }
        notEmpty.await();
      }
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Event poll() {
    Iterator<Event> oldest = urgent.values().iterator();
    if (!oldest.hasNext()) {
      return segmentEvents.poll();
    }
    Event next = oldest.next();
    oldest.remove();
    return next;
  }
}
