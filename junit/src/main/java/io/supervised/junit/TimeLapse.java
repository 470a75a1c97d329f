package io.supervised.junit;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.call.broadcast.EventTraffic;
import io.supervised.engine.feature.watch.WatchTraffic;
import io.supervised.engine.feature.watch.Watches;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.probe.NodeProbe;
import io.supervised.engine.node.probe.NodeProbe.Progress;
import io.supervised.spi.JobCatalog;
import io.supervised.spi.WorkCatalog.Group;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Moves the clock of a cluster from one due time to the next. The clock stands still in between, so that slow handlers do not shift timers. */
record TimeLapse(ClusterClock clock, Supplier<Stream<ClusterSupervisor>> supervisors) {

  static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration LONGEST_LAPSE = ChronoUnit.CENTURIES.getDuration();
  private static final long FIRST_PAUSE = TimeUnit.MICROSECONDS.toNanos(100);
  private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(10);

  /** The pending work of all nodes. A scan is not atomic, so only two equal ones in a row count. */
  private record Scan(
      List<Progress> deliveries,
      List<Map<String, Duration>> timers,
      List<EventTraffic> events,
      List<WatchTraffic> watches) {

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
      return deliveries.stream().allMatch(Progress::isIdle)
          && busyChildren().isEmpty()
          && EventTraffic.isIdle(events)
          && WatchTraffic.isIdle(watches);
    }

    Stream<Duration> waits(Instant now) {
      return Stream.concat(
          deliveries.stream()
              .map(node -> Duration.between(now, Instant.ofEpochMilli(node.nextDue()))),
          timers.stream().flatMap(node -> node.values().stream()));
    }
  }

  void elapse(Duration time) {
    if (time.isNegative() || time.compareTo(LONGEST_LAPSE) > 0) {
      throw new IllegalArgumentException("Cannot let " + time + " elapse. Pass 0 to 100 years");
    }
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

  /** Waits for the deliveries that are due, without moving the clock. */
  void awaitDeliveries() {
    long since = System.nanoTime();
    for (List<Progress> scan = deliveries();
        !scan.stream().allMatch(Progress::isIdle) || !scan.equals(deliveries());
        scan = deliveries()) {
      if (System.nanoTime() - since > PATIENCE.toNanos()) {
        throw new AssertionError("Deliveries are still in progress after "
            + Durations.format(PATIENCE) + ". Check the children "
            + scan.stream().flatMap(node -> node.due().stream()).distinct().toList()
            + ", and any that are starting or stopping");
      }
      LockSupport.parkNanos(LONGEST_PAUSE);
    }
  }

  /** A job can submit a further one by a delivery, so the queue must still be empty after those. */
  void awaitEmptyQueue(String queue) {
    long since = System.nanoTime();
    for (int empty = 0; empty < 2; ) {
      awaitDeliveries();
      Map<String, Long> counts = countsOf(queue);
      long left = counts.getOrDefault("waiting", 0L) + counts.getOrDefault("running", 0L);
      if (left > 0 && System.nanoTime() - since > PATIENCE.toNanos()) {
        throw new AssertionError(
            "The queue '" + queue + "' has the jobs " + counts + " after "
                + Durations.format(PATIENCE)
                + ". Check that it is not paused, and that a node has its labels. If its jobs wait for its rate, or for the backoff of an earlier one of their key, let that time elapse");
      }
      empty = left == 0 ? empty + 1 : 0;
      LockSupport.parkNanos(LONGEST_PAUSE);
    }
  }

  private Map<String, Long> countsOf(String queue) {
    List<Group> queues = supervisors
        .get()
        .limit(1)
        .flatMap(node -> node.catalogs().all().stream())
        .filter(JobCatalog.class::isInstance)
        .flatMap(catalog -> catalog.groups().stream())
        .toList();
    return queues.stream()
        .filter(group -> group.name().equals(queue))
        .findAny()
        .orElseThrow(() -> new IllegalArgumentException("There is no queue '" + queue
            + "'. Use one of " + queues.stream().map(Group::name).toList()))
        .counts();
  }

  private Scan awaitIdle() {
    probes().forEach(NodeProbe::timerClockChanged);
    watches().forEach(Watches::clockChanged);
    probes().forEach(NodeProbe::clockChanged);
    long since = System.nanoTime();
    for (long pause = FIRST_PAUSE; ; pause = Math.min(2 * pause, LONGEST_PAUSE)) {
      Scan scan = scan();
      if (scan.isIdle() && scan.equals(scan())) {
        return scan;
      } else if (System.nanoTime() - since > PATIENCE.toNanos()) {
        throw new AssertionError("The work that is due at " + clock.instant()
            + " has not ended after " + PATIENCE + ". Check the children " + scan.busyChildren()
            + ", any that are starting or stopping, the event observers "
            + EventTraffic.busy(scan.events()).toList()
            + ", the subscribers of "
            + WatchTraffic.busy(scan.watches()).distinct().toList()
            + ", and the actions that depend on a wait");
      }
      LockSupport.parkNanos(pause);
    }
  }

  private Scan scan() {
    return new Scan(
        deliveries(),
        Stream.concat(probes().map(NodeProbe::waits), watches().map(Watches::timeouts))
            .toList(),
        nodes().map(node -> node.broadcaster().traffic()).toList(),
        watches().map(Watches::traffic).toList());
  }

  private List<Progress> deliveries() {
    boolean handingOver = supervisors.get().anyMatch(DeliveryControl::isHandingOver);
    return probes()
        .map(NodeProbe::scan)
        .map(scan ->
            handingOver ? new Progress(scan.due(), scan.ledgers(), false, scan.nextDue()) : scan)
        .toList();
  }

  private Stream<Node> nodes() {
    return supervisors.get().flatMap(each -> DeliveryControl.node(each).stream());
  }

  private Stream<NodeProbe> probes() {
    return nodes().map(Node::probe);
  }

  private Stream<Watches> watches() {
    return supervisors.get().flatMap(each -> DeliveryControl.watches(each).stream());
  }
}
