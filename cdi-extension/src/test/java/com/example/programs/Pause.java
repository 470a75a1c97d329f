package com.example.programs;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands for slow work in a method, whose end the test decides. */
public final class Pause implements AutoCloseable {

  private static final Map<String, Pause> BY_NAME = new ConcurrentHashMap<>();

  private final String name;
  private final AtomicInteger arrivals = new AtomicInteger();
  private final CountDownLatch ended = new CountDownLatch(1);

  Pause(String name) {
    this.name = name;
    BY_NAME.put(name, this);
  }

  /** Waits for the end of the pause with this name, if there is one. */
  static void at(String name) {
    Pause pause = BY_NAME.get(name);
    if (pause != null) {
      pause.arrivals.incrementAndGet();
      try {
        pause.ended.await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(stop);
      }
    }
  }

  void awaitArrivals(int count) {
    Programs.until(() -> arrivals.get() >= count);
  }

  @Override
  public void close() {
    BY_NAME.remove(name);
    ended.countDown();
  }
}
