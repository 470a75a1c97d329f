package io.supervised.benchmarks;

import com.sun.management.ThreadMXBean;
import io.supervised.Child;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.cdi.SupervisedExtension;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;

/**
 * Calls to a supervised bean on the caller's own node in a CDI container, by {@link Child} and by an injected stub, beside calls to an
 * object under a lock. Times and allocated bytes of a call, medians of the last turns.
 */
public final class ContainerCallMeasurement {

  private static final int TURNS = 11;
  private static final int WARM = 4;
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final int ROUND = 1_000;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private ContainerCallMeasurement() {}

  /** The supervised bean. */
  @Supervised
  public static class Counter {

    private long total;

    public long add(long more) {
      total += more;
      return total;
    }
  }

  /** Runs the measurement. */
  public static void main(String[] args) {
    System.setProperty("supervised.transport.port", "19300");
    System.setProperty("supervised.store.type", "memory");
    System.setProperty("supervised.defaults.durability", "handoff");
    System.setProperty(
        "supervised.cluster.name", "benchmark-" + ProcessHandle.current().pid());
    try (SeContainer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new SupervisedExtension())
        .addBeanClasses(Counter.class)
        .initialize()) {
      Child<Counter> child =
          container.select(Supervisor.class).get().child(Counter.class, "counter");
      Counter stub = container.select(Counter.class).get();
      Counter locked = new Counter();
      ReentrantLock lock = new ReentrantLock();
      Cost baseline = Cost.NONE;
      Cost byChild = Cost.NONE;
      Cost byStub = Cost.NONE;
      double[] ofChild = new double[TURNS - WARM];
      double[] ofStub = new double[TURNS - WARM];
      for (int turn = 0; turn < TURNS; turn++) {
        baseline = Cost.of(number -> {
          lock.lock();
          try {
            return locked.add(number);
          } finally {
            lock.unlock();
          }
        });
        byChild = Cost.of(number -> child.call(counter -> counter.add(number)));
        byStub = Cost.of(stub::add);
        if (turn >= WARM) {
          ofChild[turn - WARM] = byChild.nanos() / baseline.nanos();
          ofStub[turn - WARM] = byStub.nanos() / baseline.nanos();
        }
      }
      System.out.printf("under a lock: %s%nChild.call: %s%nstub: %s%n", baseline, byChild, byStub);
      System.out.printf(
          Locale.ROOT,
          "Child.call takes %.1f times as long as a direct call under a lock, an injected stub %.1f times%n",
          median(ofChild),
          median(ofStub));
    }
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }

  /** Of one call. */
  private record Cost(double nanos, double bytes) {

    static final Cost NONE = new Cost(0, 0);

    static Cost of(LongUnaryOperator call) {
      long calls = 0;
      long sum = 0;
      long allocated = THREADS.getCurrentThreadAllocatedBytes();
      long begun = System.nanoTime();
      while (System.nanoTime() - begun < TURN_NANOS) {
        for (int number = 0; number < ROUND; number++) {
          sum += call.applyAsLong(number);
        }
        calls += ROUND;
      }
      double nanos = System.nanoTime() - begun;
      double bytes = THREADS.getCurrentThreadAllocatedBytes() - allocated;
      if (sum == 0) {
        throw new IllegalStateException("nothing was called");
      }
      return new Cost(nanos / calls, bytes / calls);
    }

    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%.0f ns, %.0f bytes", nanos, bytes);
    }
  }
}
