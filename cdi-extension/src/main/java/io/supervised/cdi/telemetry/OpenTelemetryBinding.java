package io.supervised.cdi.telemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.supervised.cdi.telemetry.Metric.Series;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.options.Configuration;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Connects the traces and metrics of a node to the application's {@link OpenTelemetry}. It cannot be loaded without that library. The global
 * instance is not used, because reading it would initialize it permanently.
 */
final class OpenTelemetryBinding {

  static final String SCOPE = "io.supervised";
  static final AttributeKey<String> BEAN = AttributeKey.stringKey(Labels.BEAN);
  static final AttributeKey<String> METHOD = AttributeKey.stringKey(Labels.METHOD);
  static final AttributeKey<String> ERROR = AttributeKey.stringKey(Labels.ERROR);

  private final MethodTraces methods = new MethodTraces();
  private final MoveTraces moves = new MoveTraces(methods::tracer);

  SupervisedBean traced(SupervisedBean bean) {
    return methods.of(bean);
  }

  Configuration traced(Configuration node) {
    return node.with(node.calls().with(methods));
  }

  void trace(SupervisorEvent event) {
    moves.onEvent(event);
  }

  /** Starts the traces and returns the export of the metrics, if the application or its server provides OpenTelemetry. */
  List<MetricExport> begin(BeanManager container, Supplier<Map<Series, Long>> source) {
    Instance<OpenTelemetry> given = container.createInstance().select(OpenTelemetry.class);
    if (!given.isResolvable()) {
      return List.of();
    }
    methods.begin(given.get());
    return List.of(new OpenTelemetryExport(given.get().getMeter(SCOPE), source));
  }
}
