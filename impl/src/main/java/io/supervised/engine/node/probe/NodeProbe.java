package io.supervised.engine.node.probe;

import io.supervised.engine.call.CallExchange;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.TimerControl;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.segment.passivation.DueWakeup;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.BinaryOperator;

/** Controls and observes a node's reminders, reliable messages, timers, cron ticks and passivation for a test. Thread-safe. */
public record NodeProbe(
    ChildHost host,
    ChildRegistry registry,
    OnDemandChildren onDemand,
    DueWakeup wakeup,
    CallExchange calls) {

  /**
   * The result of a scan. A scan is not atomic, so the cluster is idle only if two in a row are idle and equal.
   *
   * @param due the children of the cluster whose replicated record has a delivery that is due
   * @param ledgers change with each delivery
   * @param locallyIdle covers changes on this node that are not replicated yet
   * @param nextDue the earliest due time of any delivery in epoch milliseconds, or {@link PendingWork#NEVER}
   */
  public record Progress(
      Set<String> due, Map<String, ByteBuffer> ledgers, boolean locallyIdle, long nextDue) {

    public boolean isIdle() {
      return locallyIdle && due.isEmpty();
    }
  }

  /** Sets the clock of the deliveries. */
  public void useClock(InstantSource clock) {
    host.deliveries().useClock(clock);
  }

  /** Begins the deliveries that are due after a jump of the clock. */
  public void clockChanged() {
    host.deliveries().clockChanged();
  }

  /** Starts the timers and passivations that are due after a step of the {@code TimerClock}. */
  public void timerClockChanged() {
    new TimerControl(host).clockChanged();
    onDemand.unused().endUnused();
  }

  /** The time until each child has something to do; zero or less while it is busy, or a one-way call to it is pending. */
  public Map<String, Duration> waits() {
    Map<String, Duration> waits = new HashMap<>();
    new TimerControl(host).collectWaits(waits);
    Instant now = host.timerClock().instant();
    registry.listings().forEach((key, entry) -> {
      if (canDeliver(entry)) { // the child may be passivated, or about to start
        String child = RegistryKey.name(key);
        wakeup
            .nextTick(child, entry)
            .ifPresent(tick -> waits.merge(
                child, Duration.between(now, tick), BinaryOperator.minBy(Duration::compareTo)));
      }
    });
    calls.oneWayReceivers().forEach(child -> waits.put(child, Duration.ZERO));
    return waits;
  }

  /** Reads the whole registry, which also covers children that are passivated or failing over. */
  public Progress scan() {
    long now = host.deliveries().clock().millis();
    Map<String, ChildEntry> children = new HashMap<>();
    registry.listings().forEach(children::put);
    children.values().removeIf(entry -> !canDeliver(entry));
    Set<String> due = new TreeSet<>();
    Map<String, ByteBuffer> ledgers = new HashMap<>();
    LongAccumulator nextDue = new LongAccumulator(Math::min, PendingWork.NEVER);
    children.forEach((key, entry) -> {
      Snapshot record = registry.readRecord(key, entry.desired().startId());
      byte[] ledger = LedgerSection.of(record);
      if (ledger != null) {
        ledgers.put(key, ByteBuffer.wrap(ledger));
      }
      // The entry of a passivated child includes the backoff after a failed start.
      long time =
          entry.isPassivated() ? entry.dueMillis() : PendingWork.of(record).due();
      nextDue.accumulate(time);
      if (time <= now) {
        due.add(RegistryKey.name(key));
      }
    });
    return new Progress(due, ledgers, host.deliveries().isIdle(), nextDue.get());
  }

  private static boolean canDeliver(ChildEntry entry) {
    return entry.isPassivated() || (entry.shouldRun() && !entry.isGivenUp());
  }
}
