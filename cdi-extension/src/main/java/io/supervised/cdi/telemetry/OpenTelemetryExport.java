package io.supervised.cdi.telemetry;

import static java.util.Objects.requireNonNull;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.LongCounterBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import io.opentelemetry.api.metrics.ObservableMeasurement;
import io.supervised.cdi.telemetry.Metric.Series;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;

/** Publishes the metrics as instruments of OpenTelemetry. */
final class OpenTelemetryExport implements MetricExport {

  private final Map<Metric, LongCounter> counters = new EnumMap<>(Metric.class);
  private final Map<Metric, DoubleHistogram> histograms = new EnumMap<>(Metric.class);
  private final Map<Metric, ObservableLongMeasurement> observed = new EnumMap<>(Metric.class);
  private final BatchCallback callback;

  OpenTelemetryExport(Meter meter, Supplier<Map<Series, Long>> source) {
    for (Metric metric : Metric.values()) {
      switch (metric.kind) {
        case GAUGE ->
          observed.put(
              metric,
              meter
                  .gaugeBuilder(metric.id)
                  .ofLongs()
                  .setUnit(metric.unit)
                  .setDescription(metric.description)
                  .buildObserver());
        case AMOUNT ->
          observed.put(
              metric,
              meter
                  .upDownCounterBuilder(metric.id)
                  .setUnit(metric.unit)
                  .setDescription(metric.description)
                  .buildObserver());
        case TOTAL -> observed.put(metric, counter(meter, metric).buildObserver());
        case COUNTER -> counters.put(metric, counter(meter, metric).build());
        case HISTOGRAM -> histograms.put(metric, histogram(meter, metric));
      }
    }
    callback = meter.batchCallback(
        () -> source
            .get()
            .forEach((series, value) ->
                requireNonNull(observed.get(series.metric())).record(value, attributes(series))),
        observed.values().iterator().next(),
        observed.values().stream().skip(1).toArray(ObservableMeasurement[]::new));
  }

  private static LongCounterBuilder counter(Meter meter, Metric metric) {
    return meter.counterBuilder(metric.id).setUnit(metric.unit).setDescription(metric.description);
  }

  /** The API of MicroProfile Telemetry 1, as in Payara 6, takes no bucket boundaries, so its own apply. */
  private static DoubleHistogram histogram(Meter meter, Metric metric) {
    DoubleHistogramBuilder histogram =
        meter.histogramBuilder(metric.id).setUnit(metric.unit).setDescription(metric.description);
    try {
      return histogram.setExplicitBucketBoundariesAdvice(metric.bounds).build();
    } catch (NoSuchMethodError olderApi) {
      return histogram.build();
    }
  }

  @Override
  public DoubleConsumer recorder(Series series) {
    Attributes attributes = attributes(series);
    DoubleHistogram histogram = histograms.get(series.metric());
    if (histogram != null) {
      return seconds -> histogram.record(seconds, attributes);
    }
    LongCounter counter = requireNonNull(counters.get(series.metric()));
    return amount -> counter.add((long) amount, attributes);
  }

  private static Attributes attributes(Series series) {
    AttributesBuilder attributes = Attributes.builder();
    for (int label = 0; label < series.values().size(); label++) {
      if (!series.values().get(label).isEmpty()) {
        attributes.put(series.metric().labels.get(label), series.values().get(label));
      }
    }
    return attributes.build();
  }

  @Override
  public void close() {
    callback.close();
  }
}
