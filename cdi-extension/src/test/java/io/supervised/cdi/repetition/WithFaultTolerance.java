package io.supervised.cdi.repetition;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.Meter;
import io.smallrye.config.inject.ConfigExtension;
import io.smallrye.faulttolerance.FaultToleranceExtension;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;

/** Starts an application with SmallRye Fault Tolerance. */
final class WithFaultTolerance {

  /** SmallRye asks for this if OpenTelemetry is on the class path. */
  static class Metering {
    @Produces
    Meter meter() {
      return OpenTelemetry.noop().getMeter("none");
    }
  }

  private WithFaultTolerance() {}

  static Application start(ClassLoader classes, Stream<Class<?>> beans) {
    ConfigProvider.getConfig(); // SmallRye also reads that of the calling thread's class loader
    return Application.start(
        TestPorts.draw(),
        Map.of("supervised.segments", "4"),
        List.of(new ConfigExtension(), new FaultToleranceExtension()),
        classes,
        Stream.concat(beans, Stream.of(Metering.class)).toArray(Class<?>[]::new));
  }
}
