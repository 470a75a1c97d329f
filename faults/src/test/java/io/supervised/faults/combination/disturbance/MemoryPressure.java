package io.supervised.faults.combination.disturbance;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.DeliveryControl;
import io.supervised.engine.segment.memory.MemoryGuard;
import io.supervised.faults.combination.run.Disturbance;
import io.supervised.faults.combination.run.Server;
import io.supervised.faults.combination.run.Trial;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The nodes passivate each child as soon as they may, as they do on a full heap, while the clients continue. */
public final class MemoryPressure implements Disturbance {

  @Override
  public void strike(Trial trial) {
    ScheduledExecutorService guard = Executors.newSingleThreadScheduledExecutor();
    try {
      Future<?> checks = guard.scheduleWithFixedDelay(
          () -> trial.cluster().servers().forEach(MemoryPressure::passivateAll),
          0,
          MemoryGuard.INTERVAL.toMillis(),
          TimeUnit.MILLISECONDS);
      trial.awaitRound();
      trial.awaitRound();
      assertThat(checks).as("the passivation").isNotDone();
    } finally {
      guard.shutdown();
    }
  }

  private static void passivateAll(Server server) {
    DeliveryControl.probe(server.supervisor())
        .ifPresent(probe -> probe.onDemand().unused().passivate(Long.MAX_VALUE, true));
  }
}
