package io.supervised.benchmarks;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.supervised.Child;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** What OpenTelemetry costs: calls within a node and between two, in turn in a process with it and in one without. */
public final class TelemetryMeasurement {

  /** Of processes: the JVM compiles the same code better or worse each time. */
  private static final int PAIRS = 5;

  /** Of each process. */
  private static final int TURNS = 20;

  private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final int BETWEEN_LOOKS = 50; // at the clock, which takes time itself
  private static final String WITH = "with";

  /** What is compared. */
  private enum Calls {
    OWN_NODE(1),
    OTHER_NODE(1),
    MANY(64),
    MANY_IN_A_TRACE(64);

    private final int inFlight;

    Calls(int inFlight) {
      this.inFlight = inFlight;
    }
  }

  private TelemetryMeasurement() {}

  /** The supervised bean; there are enough for each node to have one. */
  @Supervised(instances = 16)
  public static class Counter {

    private long total;

    public long add(long more) {
      total += more;
      return total;
    }
  }

  /** Has its node's metrics collected as usual, and drops them. */
  public static class Metrics {

    @Produces
    @ApplicationScoped
    public OpenTelemetry telemetry() {
      return OpenTelemetrySdk.builder()
          .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
          .setMeterProvider(SdkMeterProvider.builder()
              .registerMetricReader(PeriodicMetricReader.create(new Nowhere()))
              .build())
          .build();
    }
  }

  private static final class Nowhere implements MetricExporter {

    @Override
    public AggregationTemporality getAggregationTemporality(InstrumentType instrument) {
      return AggregationTemporality.CUMULATIVE;
    }

    @Override
    public CompletableResultCode export(Collection<MetricData> metrics) {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }

  /** Runs the measurement; with an argument, one of its processes. */
  public static void main(String[] args) throws Exception {
    if (args.length > 0) {
      answer(args[0].equals(WITH));
      return;
    }
    Map<Calls, List<Double>> ratios = new EnumMap<>(Calls.class);
    for (int pair = 0; pair < PAIRS; pair++) {
      try (LaunchedProcess without = process("without");
          LaunchedProcess with = process(WITH)) {
        for (Calls calls : Calls.values()) {
          double ratio = compare(calls, without, with);
          System.out.printf(Locale.ROOT, "%s: %.3f times as many%n", calls, ratio);
          ratios.computeIfAbsent(calls, none -> new ArrayList<>()).add(ratio);
        }
      }
    }
    ratios.forEach(TelemetryMeasurement::print);
  }

  private static void print(Calls calls, List<Double> ratios) {
    Collections.sort(ratios);
    System.out.printf(
        Locale.ROOT,
        "%s: with OpenTelemetry there are %.2f times as many (%.2f to %.2f)%n",
        calls,
        ratios.get(ratios.size() / 2),
        ratios.get(0),
        ratios.get(ratios.size() - 1));
  }

  private static LaunchedProcess process(String kind) {
    return Launcher.jvm(TelemetryMeasurement.class, kind)
        .options("-Xmx1g")
        .answering()
        .start();
  }

  /** The median of short runs, so that noise on the machine affects both variants. */
  private static double compare(Calls calls, LaunchedProcess without, LaunchedProcess with) {
    List<Double> ratios = new ArrayList<>();
    for (int turn = 0; turn <= TURNS; turn++) {
      double usual = Double.parseDouble(without.ask(calls.name()));
      double told = Double.parseDouble(with.ask(calls.name()));
      if (turn > 0) { // in the first one the code is compiled
        ratios.add(told / usual);
      }
    }
    Collections.sort(ratios);
    return ratios.get(ratios.size() / 2);
  }

  /** Answers each name of {@link Calls} with how many of them there are in a second. */
  @SuppressWarnings("try") // a scope is there to be closed
  private static void answer(boolean told) throws IOException, InterruptedException {
    BufferedReader questions =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (SeContainer one = node(told);
        SeContainer other = node(told)) {
      OpenTelemetry telemetry = told ? one.select(OpenTelemetry.class).get() : OpenTelemetry.noop();
      Span caller = telemetry.getTracer("benchmarks").spanBuilder("caller").startSpan();
      Set<Calls> compiled = EnumSet.noneOf(Calls.class);
      for (String line = questions.readLine(); line != null; line = questions.readLine()) {
        Calls calls = Calls.valueOf(line);
        long nanos = compiled.add(calls) ? WARM_UP_NANOS : TURN_NANOS;
        Child<Counter> child = child(one, calls == Calls.OWN_NODE ? one : other);
        try (Scope trace =
            (calls == Calls.MANY_IN_A_TRACE ? caller : Span.getInvalid()).makeCurrent()) {
          System.out.println(
              calls.inFlight == 1
                  ? perSecond(child, nanos)
                  : perSecond(child, calls.inFlight, nanos));
        }
      }
    }
  }

  private static SeContainer node(boolean told) {
    System.setProperty("supervised.transport.port", "19300");
    System.setProperty("supervised.store.type", "memory");
    System.setProperty("supervised.defaults.durability", "handoff");
    System.setProperty(
        "supervised.cluster.name", "telemetry-" + ProcessHandle.current().pid());
    SeContainerInitializer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new SupervisedExtension())
        .addBeanClasses(Counter.class);
    return told ? container.addBeanClasses(Metrics.class).initialize() : container.initialize();
  }

  /** A child of one node as another has it. */
  private static Child<Counter> child(SeContainer asking, SeContainer asked) {
    Supervisor there = asked.select(Supervisor.class).get();
    while (there.localChildren().isEmpty()) {
      Thread.onSpinWait();
    }
    return asking
        .select(Supervisor.class)
        .get()
        .child(Counter.class, there.localChildren().iterator().next());
  }

  /** Calls that wait for each other. */
  private static double perSecond(Child<Counter> child, long nanos) {
    long begun = System.nanoTime();
    long calls = 0;
    while (System.nanoTime() - begun < nanos) {
      for (int i = 0; i < BETWEEN_LOOKS; i++) {
        child.call(counter -> counter.add(1));
      }
      calls += BETWEEN_LOOKS;
    }
    return calls * 1e9 / (System.nanoTime() - begun);
  }

  /** Makes calls with the given number in flight. */
  private static double perSecond(Child<Counter> child, int inFlight, long nanos)
      throws InterruptedException {
    Semaphore room = new Semaphore(inFlight);
    long begun = System.nanoTime();
    long calls = 0;
    for (; System.nanoTime() - begun < nanos; calls++) {
      room.acquire();
      var _ = child
          .callAsync(counter -> counter.add(1))
          .whenComplete((answer, failure) -> room.release());
    }
    room.acquire(inFlight);
    return calls * 1e9 / (System.nanoTime() - begun);
  }
}
