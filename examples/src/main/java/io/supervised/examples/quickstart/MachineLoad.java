package io.supervised.examples.quickstart;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Optional;

/**
 * How much CPU time other processes leave. It is measured, because the load average lags by a minute, and ignores the
 * limit of a container.
 *
 * @param percent the share of one core that a running thread gets
 */
record MachineLoad(long percent) {

  /** Below this share, nodes can exceed their start timeout or lose their leases. */
  private static final int ENOUGH_PERCENT = 20;

  private static final Duration SAMPLE = Duration.ofMillis(300);

  /** To be called while no node runs, so that a defective node does not count as another process. */
  static MachineLoad measure() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long begun = System.nanoTime();
    long usedBefore = threads.getCurrentThreadCpuTime();
    while (System.nanoTime() - begun < SAMPLE.toNanos()) {
      Thread.onSpinWait();
    }
    long used = threads.getCurrentThreadCpuTime() - usedBefore;
    return new MachineLoad(100 * used / (System.nanoTime() - begun));
  }

  /** Empty unless the machine is too busy. */
  Optional<String> warning() {
    return percent >= ENOUGH_PERCENT
        ? Optional.empty()
        : Optional.of(
            "SUPV00915: the machine is too busy: a thread gets %d percent of a core, so nodes can time out or lose their leases. If the quick start fails, stop other processes and run it again"
                .formatted(percent));
  }
}
