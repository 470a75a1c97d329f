package io.supervised.cdi.telemetry;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.Meter;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.ObservedInstance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.metrics.MethodTimer;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Exports the durations of a {@link MethodTimer} to OpenTelemetry. It runs inside the span of the call, for exemplars. Thread-safe. */
final class MethodDurations {

  private static final double SECOND = 1e9;

  /** Bucket boundaries in seconds: those of OpenTelemetry for remote calls, and shorter ones, as many methods only change a field. */
  private static final List<Double> BOUNDS = List.of(
      0.00001, 0.0001, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1.0,
      2.5, 5.0, 7.5, 10.0);

  private volatile @Nullable DoubleHistogram histogram;

  void begin(Meter meter) {
    histogram = Telemetry.secondsHistogram(
        meter,
        "supervised.method.duration",
        "Duration of the methods of children on this node",
        BOUNDS);
  }

  /** Wraps a bean so that its methods are measured if OpenTelemetry is available. */
  SupervisedBean of(SupervisedBean bean) {
    Map<Method, Attributes> methods = new ConcurrentHashMap<>();
    InstanceFactory real = bean.factory();
    return bean.withFactory(child -> {
      Instance instance = real.create(child);
      DoubleHistogram present = histogram;
      if (present == null) {
        return instance;
      }
      MethodTimer timer = (method, now, nanos, failure) -> {
        Attributes usual = methods.computeIfAbsent(
            method,
            each -> Attributes.of(Telemetry.BEAN, bean.name(), Telemetry.METHOD, each.getName()));
        present.record(nanos / SECOND, failure == null ? usual : with(failure, usual));
      };
      return new ObservedInstance(instance, timer);
    });
  }

  private static Attributes with(Throwable failure, Attributes usual) {
    return usual.toBuilder().put(Telemetry.ERROR, failure.getClass().getName()).build();
  }
}
