package io.supervised.cdi.quarkus;

import io.supervised.cdi.telemetry.HealthProbes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/** Produces the probes of the node. A bean only if the application has MicroProfile Health. */
@Singleton
public class HealthProducers {

  @Produces
  @Singleton
  @Startup
  HealthCheck startup(QuarkusNode node) {
    return () -> HealthProbes.startup(node.runtime().supervisor());
  }

  @Produces
  @Singleton
  @Readiness
  HealthCheck readiness(QuarkusNode node) {
    return () -> HealthProbes.readiness(node.runtime().supervisor());
  }

  @Produces
  @Singleton
  @Liveness
  HealthCheck liveness(QuarkusNode node) {
    return () -> HealthProbes.liveness(node.runtime().supervisor());
  }
}
