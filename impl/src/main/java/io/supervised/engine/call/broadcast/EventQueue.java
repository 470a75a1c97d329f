package io.supervised.engine.call.broadcast;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.commit.HeldEvents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A bounded queue of events that never blocks its producers. One thread at a time consumes it, in batches. Thread-safe. */
final class EventQueue {

  /** Below the fragment size of the transport. */
  private static final int BATCH_BYTES = 56_000;

  private final Executor executor;
  private final Consumer<List<Entry>> consumer;
  private final Deque<Entry> entries = new ArrayDeque<>();
  private long bytes;
  private boolean draining;

  /** A serialized event, and the keys of its observers on the receiving node. */
  @SuppressWarnings("ArrayRecordComponent") // entries are never compared
  record Entry(String keys, byte[] payload) {}

  EventQueue(Executor executor, Consumer<List<Entry>> consumer) {
    this.executor = executor;
    this.consumer = consumer;
  }

  /** Adds an event; false if the queue is full. */
  synchronized boolean offer(Entry entry) {
    if (entries.size() >= HeldEvents.MAX_EVENTS
        || (!entries.isEmpty() && bytes + entry.payload().length > HeldEvents.MAX_BYTES)) {
      return false;
    }
    if (!draining) {
      try {
        executor.execute(this::drain);
      } catch (RuntimeException | OutOfMemoryError noThread) {
        return false;
      }
      draining = true;
    }
    entries.add(entry);
    bytes += entry.payload().length;
    return true;
  }

  /** Whether an event is queued or being consumed. */
  synchronized boolean isBusy() {
    return draining;
  }

  private void drain() {
    try {
      for (List<Entry> batch = next(); !batch.isEmpty(); batch = next()) {
        consumer.accept(batch);
      }
    } catch (RuntimeException | Error failed) {
      synchronized (this) {
        draining = false; // the next event restarts the queue
      }
      throw failed;
    }
  }

  private synchronized List<Entry> next() {
    List<Entry> batch = new ArrayList<>();
    long before = bytes;
    while (!entries.isEmpty() && before - bytes + 2L * Integer.BYTES * batch.size() < BATCH_BYTES) {
      Entry entry = entries.remove();
      bytes -= entry.payload().length;
      batch.add(entry);
    }
    if (batch.isEmpty()) {
      draining = false;
      notifyAll();
    }
    return batch;
  }

  /** Waits for the consumer until a time of {@link System#nanoTime}, and discards the events that remain; returns their number. */
  synchronized int finish(long deadline) {
    Waits.untilInterrupted(() -> {
      while (draining && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    });
    int remaining = entries.size();
    entries.clear();
    bytes = 0;
    return remaining;
  }
}
