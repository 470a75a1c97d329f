package io.supervised.cdi.telemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.supervised.Caller;
import io.supervised.ChildContext;
import io.supervised.engine.call.ContextPropagation;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.ObservedInstance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.spi.HandlerCall;
import jakarta.inject.Scope;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates a span for each call from another node whose caller is in a trace, for each scheduled run, which begins a trace, and for each run of a
 * library's handler. All other work of a child belongs to the current trace of its thread, as with any other bean. Thread-safe.
 */
final class MethodTraces implements ContextPropagation {

  private static final AttributeKey<String> CHILD = AttributeKey.stringKey("supervised.child");
  private static final ObservedInstance.Run UNTOLD = failure -> {};
  private static final TextMapGetter<List<String>> NAMES_AND_VALUES = new NamesAndValues();

  private volatile @Nullable Tracing tracing;

  /** The tracer, and the propagator that encodes the current trace for another node. */
  private record Tracing(Tracer tracer, TextMapPropagator propagator) {}

  @SuppressWarnings("ReferenceEquality")
  void begin(OpenTelemetry telemetry) {
    TracerProvider provider = telemetry.getTracerProvider();
    if (provider != TracerProvider.noop()) {
      tracing = new Tracing(
          provider.get(OpenTelemetryBinding.SCOPE),
          telemetry.getPropagators().getTextMapPropagator());
    }
  }

  /** The tracer, or null if tracing is not enabled. */
  @Nullable
  Tracer tracer() {
    Tracing present = tracing;
    return present == null ? null : present.tracer();
  }

  /** Wraps a bean so that its methods are traced if tracing is enabled. */
  SupervisedBean of(SupervisedBean bean) {
    Map<Method, Traced> methods = new ConcurrentHashMap<>();
    InstanceFactory real = bean.factory();
    return bean.withFactory(child -> {
      InstanceFactory.Instance instance = real.create(child);
      Tracing present = tracing;
      return present == null
          ? instance
          : new ObservedInstance(instance, method -> {
            Caller caller = child.caller().orElse(null);
            if (caller != null && !isTracedFromAfar(caller, child)) {
              return UNTOLD; // checked first, as the most common case
            }
            Traced traced = methods.computeIfAbsent(method, each -> Traced.of(bean, each));
            if (caller == null && !traced.byTheClock()) {
              return UNTOLD;
            }
            SpanKind kind = caller == null ? SpanKind.INTERNAL : SpanKind.SERVER;
            return new MethodSpan(traced.span(present.tracer(), kind, child.name()));
          });
    });
  }

  private static boolean isTracedFromAfar(Caller caller, ChildContext child) {
    return !caller.node().equals(child.node())
        && Span.current().getSpanContext().isValid();
  }

  /**
   * The data that all spans of a method share.
   *
   * @param byTheClock whether the method is also scheduled
   */
  private record Traced(String name, Attributes attributes, boolean byTheClock) {

    static Traced of(SupervisedBean bean, Method method) {
      return new Traced(
          bean.name() + "/" + method.getName(),
          Attributes.of(
              OpenTelemetryBinding.BEAN,
              bean.name(),
              OpenTelemetryBinding.METHOD,
              method.getName()),
          bean.isScheduled(method));
    }

    Span span(Tracer tracer, SpanKind kind, String child) {
      return tracer
          .spanBuilder(name)
          .setSpanKind(kind)
          .setAllAttributes(attributes)
          .setAttribute(CHILD, child)
          .startSpan();
    }
  }

  /** The span of a running method. */
  private static final class MethodSpan implements ObservedInstance.Run {

    private final Span span;
    private final io.opentelemetry.context.Scope scope;

    @SuppressWarnings("MustBeClosedChecker") // left() closes it
    MethodSpan(Span span) {
      this.span = span;
      this.scope = span.makeCurrent();
    }

    @Override
    public void methodReturned() {
      scope.close();
    }

    @Override
    public void ended(@Nullable Throwable failure) {
      if (failure != null) {
        span.recordException(failure);
        span.setStatus(StatusCode.ERROR, Objects.toString(failure.getMessage(), ""));
        span.setAttribute(OpenTelemetryBinding.ERROR, failure.getClass().getName());
      }
      span.end();
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public List<String> capture(String child, boolean direct) {
    Tracing present = tracing;
    if (direct || present == null) {
      return List.of();
    }
    Context current = Context.current();
    if (current == Context.root()) {
      return List.of();
    }
    List<String> written = new ArrayList<>();
    present.propagator().inject(current, written, (carrier, name, value) -> {
      written.add(name);
      written.add(value);
    });
    return Collections.unmodifiableList(written);
  }

  @Override
  public Scope enter(Class<?> bean, Method method, List<String> context) {
    return continueTrace(context);
  }

  @Override
  public void resume(List<String> context, Runnable code) {
    Scope trace = continueTrace(context);
    try (trace) {
      code.run();
    }
  }

  @Override
  public <V extends @Nullable Object> V runHandler(HandlerCall call, Callable<V> code)
      throws Exception {
    Tracing present = tracing;
    if (present == null) {
      return code.call();
    }
    Scope trace = continueTrace(call.context());
    try (trace) {
      SpanBuilder builder =
          present.tracer().spanBuilder(call.span()).setSpanKind(SpanKind.CONSUMER);
      call.attributes().forEach(builder::setAttribute);
      MethodSpan span = new MethodSpan(builder.startSpan());
      Throwable failure = null;
      try {
        return code.call();
      } catch (Exception | Error thrown) {
        failure = thrown;
        throw thrown;
      } finally {
        span.methodReturned();
        span.ended(failure == null ? null : Thrown.printable(failure));
      }
    }
  }

  @SuppressWarnings("MustBeClosedChecker") // the caller closes the result
  private Scope continueTrace(List<String> context) {
    Tracing present = tracing;
    if (present == null || context.isEmpty()) {
      return () -> {};
    }
    return present
        .propagator()
        .extract(Context.root(), context, NAMES_AND_VALUES)
        .makeCurrent()::close;
  }

  /** Reads what {@link #capture} has written. */
  private static final class NamesAndValues implements TextMapGetter<List<String>> {

    @Override
    @SuppressWarnings("deprecation") // it is abstract in the versions that servers have
    public Iterable<String> keys(List<String> carrier) {
      List<String> names = new ArrayList<>();
      for (int i = 0; i + 1 < carrier.size(); i += 2) {
        names.add(carrier.get(i));
      }
      return names;
    }

    @Override
    public @Nullable String get(@Nullable List<String> carrier, String name) {
      for (int i = 0; carrier != null && i + 1 < carrier.size(); i += 2) {
        if (carrier.get(i).equalsIgnoreCase(name)) {
          return carrier.get(i + 1);
        }
      }
      return null;
    }
  }
}
