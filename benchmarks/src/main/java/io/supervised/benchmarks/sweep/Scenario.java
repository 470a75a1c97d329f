package io.supervised.benchmarks.sweep;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Some operations, and one size with which their cost should not grow.
 *
 * @param name selects it
 * @param dimension what the size counts
 */
record Scenario(
    String name, String dimension, int usualSize, List<Class<?>> beans, Preparation preparation) {

  interface Preparation {
    /** Lets a cluster grow from one size to another, and returns what is to be measured there. */
    List<Probe> grow(Nodes nodes, int from, int to) throws Exception;
  }

  /** An operation that some threads repeat. */
  record Probe(String name, int threads, Operation operation) {}

  interface Operation {
    /** Returns how many operations it has done. The thread has a number, from 0. */
    long run(int thread) throws Exception;
  }

  interface Action {
    void run(int number) throws Exception;
  }

  /** Has 16 threads, of which each action is one operation. */
  static Probe probe(String name, Action action) {
    return probe(name, 16, action);
  }

  static Probe probe(String name, int threads, Action action) {
    return new Probe(name, threads, thread -> {
      action.run(thread);
      return 1;
    });
  }

  static int below(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }

  /** Runs an action for each number, on 64 threads. */
  static void forEach(int from, int to, Action action) throws Exception {
    AtomicInteger next = new AtomicInteger(from);
    onThreads(64, _ -> {
      for (int number = next.getAndIncrement(); number < to; number = next.getAndIncrement()) {
        action.run(number);
      }
    });
  }

  /** Fails if one of them does. */
  static void onThreads(int count, Action action) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Callable<Boolean>> tasks = IntStream.range(0, count)
          .<Callable<Boolean>>mapToObj(thread -> () -> {
            action.run(thread);
            return true;
          })
          .toList();
      for (Future<Boolean> task : threads.invokeAll(tasks)) {
        task.get();
      }
    }
  }

  static void require(boolean fact, String expectation) {
    if (!fact) {
      throw new IllegalStateException("Expected " + expectation);
    }
  }

  /** Waits for events that other threads count. */
  static void await(Semaphore events, int count) throws InterruptedException {
    require(events.tryAcquire(count, 1, TimeUnit.MINUTES), count + " events within a minute");
  }
}
