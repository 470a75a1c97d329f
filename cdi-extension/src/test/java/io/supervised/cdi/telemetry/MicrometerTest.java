package io.supervised.cdi.telemetry;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.cdi.LogBook;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.WithoutLibrary;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
class MicrometerTest {

  private static final MeterRegistry PART = new SimpleMeterRegistry();
  private static final MeterRegistry BRIDGE = new OpenTelemetryMeterRegistry();

  /** Has the name of the registry that passes all meters on to OpenTelemetry. */
  private static final class OpenTelemetryMeterRegistry extends SimpleMeterRegistry {}

  @SupervisedEntity
  static class Cart {
    @Keep
    int items;

    int add() {
      return ++items;
    }
  }

  static class Registries {
    @Produces
    MeterRegistry part = PART;

    @Produces
    MeterRegistry all = new CompositeMeterRegistry().add(PART).add(BRIDGE);
  }

  static class Tracing {
    @Produces
    OpenTelemetry telemetry = OpenTelemetry.noop();
  }

  @Test
  void each_registry_counts_a_call_once_and_loses_the_series_that_end() {
    try (Application node =
        Application.start(TestPorts.draw(), Map.of(), Cart.class, Registries.class)) {
      node.supervisor().entities(Cart.class).get(1).add();

      assertThat(PART.get("supervised.method.duration")
              .tag("supervised.method", "add")
              .timer()
              .count())
          .isOne();
      assertThat(BRIDGE.get("supervised.method.duration").timer().count()).isOne();
      await()
          .atMost(SOON)
          .ignoreExceptions()
          .until(() -> PART.get("supervised.child.count").gauge().value() == 1);
      node.supervisor().entities(Cart.class).delete(1);
      await().atMost(SOON).until(() -> PART.find("supervised.child.count").gauge() == null);
    }
    assertThat(PART.getMeters()).isEmpty();
  }

  @Test
  void open_telemetry_does_not_get_the_metrics_twice() {
    try (Application node = Application.start(
        TestPorts.draw(), Map.of(), Cart.class, Registries.class, Tracing.class)) {
      node.supervisor().entities(Cart.class).get(1).add();

      assertThat(PART.get("supervised.method.duration").timer().count()).isOne();
      assertThat(BRIDGE.getMeters()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"io.micrometer.", "io.opentelemetry."})
  void either_library_may_be_absent(String missing) throws Exception {
    Class<?> type = new WithoutLibrary(missing, "io.supervised.cdi.telemetry.")
        .loadClass(Telemetry.class.getName());
    try (Application node = Application.start(TestPorts.draw(), Map.of(), Cart.class);
        LogBook log = new LogBook()) {
      Object telemetry =
          type.getConstructor(BeanManager.class).newInstance(node.get(BeanManager.class));
      type.getMethod("begin", node.supervisor().getClass()).invoke(telemetry, node.supervisor());

      assertThat(log.lines()).noneMatch(line -> line.contains("SUPV00119"));
    }
  }
}
