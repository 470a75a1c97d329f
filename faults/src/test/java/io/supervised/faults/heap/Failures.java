package io.supervised.faults.heap;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts failures by class, and logs the first of each class. Thread-safe. */
final class Failures {

  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  void add(RuntimeException failure) {
    if (counts.merge(failure.getClass().getSimpleName(), 1, Integer::sum) == 1) {
      failure.printStackTrace(System.err);
    }
  }

  @Override
  public String toString() {
    return counts.isEmpty() ? "none" : counts.toString();
  }
}
