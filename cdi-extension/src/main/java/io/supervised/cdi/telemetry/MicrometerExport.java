package io.supervised.cdi.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.telemetry.Metric.Kind;
import io.supervised.cdi.telemetry.Metric.Series;
import io.supervised.engine.base.thread.DaemonThreads;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Publishes the metrics as meters of one Micrometer registry. Micrometer needs a meter for each series before it reads any, so a thread
 * registers and removes them as the series come and go.
 */
final class MicrometerExport implements MetricExport {

  private static final String BRIDGE_TO_OPEN_TELEMETRY = "OpenTelemetryMeterRegistry";
  private static final Map<String, String> BASE_UNITS = Map.of("s", "seconds", "By", "bytes");

  /** The meters of one scrape share a reading of the source. */
  private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long PAUSE_BEFORE_JOIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A reading visits all active children, so it is followed by a pause of at least this many times its duration. */
  private static final int PAUSES_BETWEEN_READINGS = 100;

  private record Observed(Meter meter, AtomicLong value) {}

  private final MeterRegistry registry;
  private final Supplier<Map<Series, Long>> source;
  private final Map<Series, Observed> observed = new ConcurrentHashMap<>();
  private final Set<Meter> recorded = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("supervised-metrics"));
  private final Lock reading = new ReentrantLock();
  private volatile long readAt = System.nanoTime();

  private MicrometerExport(MeterRegistry registry, Supplier<Map<Series, Long>> source) {
    this.registry = registry;
    this.source = source;
  }

  /**
   * Starts an export for each registry that is a bean of the application.
   *
   * @param besideOpenTelemetry whether OpenTelemetry has the metrics already, so that a registry must not pass them on to it
   */
  static List<MetricExport> begin(
      BeanManager container, Supplier<Map<Series, Long>> source, boolean besideOpenTelemetry) {
    Instance<MeterRegistry> beans = container.createInstance().select(MeterRegistry.class);
    List<MeterRegistry> all =
        beans.isResolvable() ? List.of(beans.get()) : beans.stream().toList();
    return all.stream()
        .filter(
            registry -> all.stream().flatMap(MicrometerExport::partsOf).noneMatch(registry::equals))
        .flatMap(registry -> besideOpenTelemetry ? withoutBridge(registry) : Stream.of(registry))
        .<MetricExport>map(registry -> {
          MicrometerExport export = new MicrometerExport(registry, source);
          export.thread.execute(export::readPeriodically);
          return export;
        })
        .toList();
  }

  private static Stream<MeterRegistry> partsOf(MeterRegistry registry) {
    return registry instanceof CompositeMeterRegistry composite
        ? composite.getRegistries().stream()
            .flatMap(part -> Stream.concat(Stream.of(part), partsOf(part)))
        : Stream.empty();
  }

  private static Stream<MeterRegistry> withoutBridge(MeterRegistry registry) {
    if (partsOf(registry).anyMatch(MicrometerExport::isBridge)) {
      return partsOf(registry)
          .filter(part -> !isBridge(part) && !(part instanceof CompositeMeterRegistry));
    }
    return isBridge(registry) ? Stream.empty() : Stream.of(registry);
  }

  private static boolean isBridge(MeterRegistry registry) {
    return registry.getClass().getSimpleName().equals(BRIDGE_TO_OPEN_TELEMETRY);
  }

  private void readPeriodically() {
    long begun = System.nanoTime();
    read();
    long pause = observed.isEmpty()
        ? PAUSE_BEFORE_JOIN_NANOS
        : Math.max(PAUSE_NANOS, PAUSES_BETWEEN_READINGS * (System.nanoTime() - begun));
    // After the close, the rejection ends this task.
    var _ = thread.schedule(this::readPeriodically, pause, TimeUnit.NANOSECONDS);
  }

  /** Does not wait for another reading, because a registry may hold its own lock while it asks for a value. */
  private void read() {
    if (!reading.tryLock()) {
      return;
    }
    try {
      readAt = System.nanoTime();
      if (!thread.isShutdown()) {
        update(source.get());
      }
    } catch (RuntimeException failed) {
      ExtensionLog.LOG.debug("the metrics keep their last values", failed);
    } finally {
      readAt = System.nanoTime();
      reading.unlock();
    }
  }

  private void update(Map<Series, Long> values) {
    values.forEach((series, value) -> {
      Observed known = observed.get(series);
      if (known == null) {
        observed.put(series, register(series, new AtomicLong(value)));
      } else {
        known.value().set(value);
      }
    });
    observed.forEach((series, gone) -> {
      if (!values.containsKey(series)) {
        observed.remove(series);
        registry.remove(gone.meter());
      }
    });
  }

  private Observed register(Series series, AtomicLong value) {
    Metric metric = series.metric();
    Meter meter = metric.kind == Kind.TOTAL
        ? FunctionCounter.builder(metric.id, value, this::current)
            .description(metric.description)
            .tags(tags(series))
            .register(registry)
        : Gauge.builder(metric.id, value, this::current)
            .description(metric.description)
            .baseUnit(BASE_UNITS.get(metric.unit))
            .tags(tags(series))
            .register(registry);
    return new Observed(meter, value);
  }

  private double current(AtomicLong value) {
    if (System.nanoTime() - readAt > MAX_AGE_NANOS) {
      read();
    }
    return value.doubleValue();
  }

  @Override
  public DoubleConsumer recorder(Series series) {
    Metric metric = series.metric();
    try {
      if (metric.kind == Kind.COUNTER) {
        Counter counter = Counter.builder(metric.id)
            .description(metric.description)
            .tags(tags(series))
            .register(registry);
        recorded.add(counter);
        return counter::increment;
      }
      Timer timer = Timer.builder(metric.id)
          .description(metric.description)
          .tags(tags(series))
          .serviceLevelObjectives(metric.bounds.stream()
              .map(bound -> Duration.ofNanos(nanos(bound)))
              .toArray(Duration[]::new))
          .register(registry);
      recorded.add(timer);
      return seconds -> timer.record(nanos(seconds), TimeUnit.NANOSECONDS);
    } catch (RuntimeException refused) {
      ExtensionLog.LOG.noMetrics("Micrometer", String.valueOf(refused.getMessage()), refused);
      return value -> {};
    }
  }

  private static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }

  /** Includes the empty labels, because the registry for Prometheus needs the same ones in all series of a metric. */
  private static List<Tag> tags(Series series) {
    return IntStream.range(0, series.values().size())
        .mapToObj(
            label -> Tag.of(series.metric().labels.get(label), series.values().get(label)))
        .toList();
  }

  /** Removes the meters, because the registry may outlive the application. */
  @Override
  public void close() {
    thread.shutdownNow();
    reading.lock();
    try {
      update(Map.of());
      recorded.forEach(registry::remove);
    } finally {
      reading.unlock();
    }
  }
}
