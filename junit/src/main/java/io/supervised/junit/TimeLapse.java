package io.supervised.junit;

import io.supervised.engine.node.NodeDeliveryProbe;
import io.supervised.engine.node.NodeDeliveryProbe.Progress;
import io.supervised.engine.node.NodeTimerProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Moves the clock of a cluster from one due time to the next. The clock stands still in between, so that slow handlers do not shift timers. */
record TimeLapse(
    ClusterClock clock, Supplier<Stream<NodeDeliveryProbe>> probes, Duration patience) {

  private static final long FIRST_PAUSE = TimeUnit.MICROSECONDS.toNanos(100);
  private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(10);

  /** The pending work of all nodes. A scan is not atomic, so only two equal ones in a row count. */
  private record Scan(List<Progress> deliveries, List<Map<String, Duration>> timers) {

    List<String> busyChildren() {
      Stream<String> timed = timers.stream()
          .flatMap(node -> node.entrySet().stream())
          .filter(wait -> wait.getValue().compareTo(Duration.ZERO) <= 0)
          .map(Map.Entry::getKey);
      return Stream.concat(deliveries.stream().flatMap(node -> node.due().stream()), timed)
          .distinct()
          .toList();
    }

    boolean isIdle() {
      return deliveries.stream().allMatch(Progress::isIdle) && busyChildren().isEmpty();
    }

    Stream<Duration> waits(Instant now) {
      return Stream.concat(
          deliveries.stream()
              .map(node -> Duration.between(now, Instant.ofEpochMilli(node.nextDue()))),
          timers.stream().flatMap(node -> node.values().stream()));
    }
  }

  void run(Duration time) {
    clock.stop();
    try {
      Duration left = time;
      for (Scan idle = awaitIdle(); !left.isZero(); idle = awaitIdle()) {
        Duration step = Stream.concat(idle.waits(clock.instant()), Stream.of(left))
            .min(Comparator.naturalOrder())
            .orElseThrow();
        clock.step(step);
        left = left.minus(step);
      }
    } finally {
      clock.resume();
    }
  }

  private Scan awaitIdle() {
    timers().forEach(NodeTimerProbe::clockChanged);
    probes.get().forEach(NodeDeliveryProbe::clockChanged);
    long since = System.nanoTime();
    for (long pause = FIRST_PAUSE; ; pause = Math.min(2 * pause, LONGEST_PAUSE)) {
      Scan scan = scan();
      if (scan.isIdle() && scan.equals(scan())) {
        return scan;
      } else if (System.nanoTime() - since > patience.toNanos()) {
        throw new AssertionError("The work that is due at " + clock.instant()
            + " has not ended after " + patience + ". Check the children " + scan.busyChildren()
            + ", and any that are starting or stopping");
      }
      LockSupport.parkNanos(pause);
    }
  }

  private Scan scan() {
    return new Scan(
        probes.get().map(NodeDeliveryProbe::scan).toList(),
        timers().map(NodeTimerProbe::waits).toList());
  }

  private Stream<NodeTimerProbe> timers() {
    return probes.get().map(probe -> new NodeTimerProbe(probe.node()));
  }
}
