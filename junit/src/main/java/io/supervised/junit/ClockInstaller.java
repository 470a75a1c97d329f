package io.supervised.junit;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;

/** Gives a node the cluster's clock before the node starts. */
class ClockInstaller implements Extension {

  private final ClusterClock clock;

  ClockInstaller(ClusterClock clock) {
    this.clock = clock;
  }

  void install(
      @Observes @Priority(0) @Initialized(ApplicationScoped.class) Object event,
      BeanManager beans) {
    DeliveryControl.useClocks(
        beans.createInstance().select(ClusterSupervisor.class).get(), clock, clock::timerInstant);
  }
}
