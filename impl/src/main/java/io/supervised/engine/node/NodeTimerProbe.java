package io.supervised.engine.node;

import io.supervised.engine.child.activation.TimerControl;
import io.supervised.engine.registry.RegistryKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/** Controls and observes a node's timers, cron ticks and passivation for a test. Thread-safe. */
public record NodeTimerProbe(Node node) {

  public void useClock(InstantSource clock) {
    node.parts.host.timerClock().setSource(clock);
  }

  /** Starts the work that is due after a step of the clock. */
  public void clockChanged() {
    new TimerControl(node.parts.host).clockChanged();
    node.parts.onDemand.endUnused();
  }

  /** The time until each child has something to do; zero or less while it is busy, or a one-way call to it is pending. */
  public Map<String, Duration> waits() {
    Map<String, Duration> waits = new HashMap<>();
    new TimerControl(node.parts.host).collectWaits(waits);
    Instant now = node.parts.host.timerClock().instant();
    node.parts.registry.listings().forEach((key, entry) -> {
      if (NodeDeliveryProbe.canDeliver(entry)) { // the child may be passivated, or about to start
        String child = RegistryKey.name(key);
        node.parts
            .wakeup
            .nextTick(child, entry)
            .ifPresent(tick -> waits.merge(
                child, Duration.between(now, tick), BinaryOperator.minBy(Duration::compareTo)));
      }
    });
    node.parts.calls.oneWayReceivers().forEach(child -> waits.put(child, Duration.ZERO));
    return waits;
  }
}
