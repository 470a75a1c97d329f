package io.supervised.comparison;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** What this process has done so far, in units that do not depend on the speed of the machine. Threads that have ended still count. */
final class ProcessCounts {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final Map<Long, Long> WAITS = new HashMap<>();
  private static final Map<Long, Long> SWITCHES = new HashMap<>();
  private static final Map<Long, Long> BYTES = new HashMap<>();

  private ProcessCounts() {}

  /** How often a thread has waited for another one or for a timer. */
  static long waits() {
    for (ThreadInfo thread : THREADS.dumpAllThreads(false, false, 0)) {
      WAITS.put(thread.getThreadId(), thread.getWaitedCount());
    }
    return sum(WAITS);
  }

  static long allocatedBytes() {
    for (long thread : THREADS.getAllThreadIds()) {
      BYTES.merge(thread, THREADS.getThreadAllocatedBytes(thread), Math::max);
    }
    return sum(BYTES);
  }

  /** The system calls that write, nearly all of them to sockets. Needs Linux. */
  static long writes() throws IOException {
    return counter(Path.of("/proc/self/io"), "syscw: ");
  }

  /** The voluntary context switches of all threads, those of the JVM included, and one for each start of a thread. Needs Linux. */
  static long wakeUps() throws IOException {
    try (Stream<Path> tasks = Files.list(Path.of("/proc/self/task"))) {
      for (Path task : tasks.toList()) {
        try {
          SWITCHES.put(
              Long.valueOf(task.toFile().getName()),
              counter(task.resolve("status"), "voluntary_ctxt_switches:\t"));
        } catch (IOException ended) {
          // its last count remains
        }
      }
    }
    return sum(SWITCHES) + THREADS.getTotalStartedThreadCount();
  }

  private static long counter(Path file, String label) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(label))
        .mapToLong(line -> Long.parseLong(line.substring(label.length())))
        .sum();
  }

  private static long sum(Map<Long, Long> byThread) {
    return byThread.values().stream().mapToLong(Long::longValue).sum();
  }
}
