package io.supervised.faults.jobs;

import jakarta.inject.Singleton;
import java.util.ArrayDeque;
import java.util.Queue;

/** Holds the attempts of one node for as long as the test wants. Thread-safe. */
@Singleton
class Gate {

  private final Queue<Thread> held = new ArrayDeque<>();
  private boolean closed;

  synchronized void pass() throws InterruptedException {
    Thread thread = Thread.currentThread();
    if (closed) {
      held.add(thread);
    }
    try {
      while (held.contains(thread)) {
        wait();
      }
    } finally {
      held.remove(thread);
    }
  }

  synchronized void close() {
    closed = true;
  }

  /** Lets all further attempts pass, and all held ones but this many. */
  synchronized void open(int remaining) {
    closed = false;
    release(remaining);
  }

  /** Lets all held attempts pass but this many. */
  synchronized void release(int remaining) {
    while (held.size() > remaining) {
      held.remove();
    }
    notifyAll();
  }

  synchronized int held() {
    return held.size();
  }
}
