package io.supervised.benchmarks.sweep;

import com.sun.management.OperatingSystemMXBean;
import io.supervised.benchmarks.DatabaseProcesses;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the CPU time of this JVM and of its database, including their background work. */
record CpuMeter(Optional<DatabaseProcesses> database) {

  private static final Duration WARM_UP = Duration.ofMillis(700);
  private static final Duration PERIOD = Duration.ofMillis(1_500);
  private static final Duration GLANCE = Duration.ofMillis(300);
  private static final Duration LONGEST_SETTLING = Duration.ofSeconds(30);

  /** What one probe has cost. */
  record Cost(double micros, double perSecond) {}

  private long nanos() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
            .getProcessCpuTime()
        + database.map(DatabaseProcesses::processorNanos).orElse(0L);
  }

  /** Waits until the work that a preparation has left takes less than half a core, and collects its garbage. */
  void settle() throws InterruptedException {
    long end = System.nanoTime() + LONGEST_SETTLING.toNanos();
    long before;
    do {
      before = nanos();
      Thread.sleep(GLANCE);
    } while (nanos() - before > GLANCE.toNanos() / 2 && System.nanoTime() < end);
    System.gc();
  }

  /** The period begins while the threads run, and ends with the first operation that completes after it. */
  Cost measure(Scenario.Probe probe) throws Exception {
    record Reading(long operations, long cpu, long time) {}
    List<Reading> readings = new ArrayList<>();
    AtomicLong operations = new AtomicLong();
    AtomicLong due = new AtomicLong(System.nanoTime() + WARM_UP.toNanos());
    Scenario.onThreads(probe.threads(), thread -> {
      while (due.get() != Long.MAX_VALUE) {
        long done = operations.addAndGet(probe.operation().run(thread));
        long next = due.get();
        if (System.nanoTime() > next) {
          synchronized (readings) {
            long now = System.nanoTime();
            if (due.compareAndSet(
                next, readings.isEmpty() ? now + PERIOD.toNanos() : Long.MAX_VALUE)) {
              readings.add(new Reading(done, nanos(), now));
            }
          }
        }
      }
    });
    Reading first = readings.getFirst();
    Reading last = readings.getLast();
    double measured = (double) (last.operations() - first.operations());
    return new Cost(
        (last.cpu() - first.cpu()) / 1e3 / measured,
        measured * 1e9 / (double) (last.time() - first.time()));
  }
}
