package io.supervised.cdi.telemetry;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.telemetry.Metric.Series;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports this node's metrics to the application's OpenTelemetry and Micrometer, and its traces to the former. A runtime may lack either library. */
public final class Telemetry {

  private final BeanManager container;
  private final NodeMetrics metrics = new NodeMetrics();
  private final @Nullable OpenTelemetryBinding openTelemetry = loadOpenTelemetry();

  public Telemetry(BeanManager container) {
    this.container = container;
  }

  private static @Nullable OpenTelemetryBinding loadOpenTelemetry() {
    try {
      return new OpenTelemetryBinding();
    } catch (LinkageError absent) {
      ExtensionLog.LOG.trace("OpenTelemetry is not available", absent);
      return null;
    }
  }

  private static boolean hasMicrometer() {
    String registry = "io.micrometer.core.instrument.MeterRegistry";
    return Reflection.findClass(registry, Telemetry.class.getClassLoader()).isPresent();
  }

  /** Wraps the beans so that their methods are measured and traced. The measurement runs inside the span, for exemplars. */
  public List<SupervisedBean> observed(List<SupervisedBean> beans) {
    return beans.stream()
        .map(metrics::measured)
        .map(bean -> openTelemetry == null ? bean : openTelemetry.traced(bean))
        .toList();
  }

  /** Returns the node's settings with trace propagation from callers added. */
  public Configuration traced(Configuration node) {
    return openTelemetry == null ? node : openTelemetry.traced(node);
  }

  /** Returns the listener that traces moves, and counts crashes and quorum losses. */
  public SupervisorListener listener() {
    return new SupervisorListener() {
      @Override
      public void onEvent(SupervisorEvent event) {
        metrics.count(event);
        if (openTelemetry != null) {
          openTelemetry.trace(event);
        }
      }

      @Override
      public boolean watchesActivations() {
        return false;
      }
    };
  }

  /** Starts reporting to the libraries of which the application has a bean. After a failure of one, the node continues without it. */
  public void begin(ClusterSupervisor supervisor) {
    Supplier<Map<Series, Long>> source = () -> NodeMetrics.read(supervisor);
    List<MetricExport> exports = new ArrayList<>();
    OpenTelemetryBinding binding = openTelemetry;
    if (binding != null) {
      exports.addAll(tryToBegin("OpenTelemetry", () -> binding.begin(container, source)));
    }
    if (hasMicrometer()) {
      exports.addAll(tryToBegin(
          "Micrometer", () -> MicrometerExport.begin(container, source, !exports.isEmpty())));
    }
    metrics.begin(supervisor, exports);
  }

  private static List<MetricExport> tryToBegin(String library, Supplier<List<MetricExport>> begin) {
    try {
      return begin.get();
    } catch (RuntimeException | LinkageError refused) {
      ExtensionLog.LOG.noMetrics(library, String.valueOf(refused.getMessage()), refused);
      return List.of();
    }
  }

  /** Unregisters the metrics. */
  public void end() {
    try {
      metrics.end();
    } catch (RuntimeException failed) {
      ExtensionLog.LOG.debug("the metrics could not be unregistered", failed);
    }
  }
}
