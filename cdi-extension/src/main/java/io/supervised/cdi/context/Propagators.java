package io.supervised.cdi.context;

import io.supervised.spi.CallContextPropagator;
import jakarta.enterprise.context.ContextNotActiveException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs the {@link CallContextPropagator}s of an application in the order of their names, and handles their failures. Thread-safe. */
final class Propagators {

  static final int MAX_LENGTH = 16_384;

  private final Map<String, CallContextPropagator> byName = new TreeMap<>();

  Propagators(List<CallContextPropagator> propagators) {
    for (CallContextPropagator propagator : propagators) {
      String name = Objects.toString(propagator.name(), "");
      if (name.isBlank() || byName.putIfAbsent(name, propagator) != null) {
        throw ContextLog.LOG.invalidName(propagator.getClass().getName(), name);
      }
    }
  }

  boolean isEmpty() {
    return byName.isEmpty();
  }

  Map<String, String> capture() {
    Map<String, String> values = new HashMap<>();
    byName.forEach((name, propagator) -> {
      String value = capture(name, propagator);
      if (value != null) {
        if (value.length() > MAX_LENGTH) {
          throw ContextLog.LOG.tooLong(name, value.length(), MAX_LENGTH);
        }
        values.put(name, value);
      }
    });
    return values;
  }

  private static @Nullable String capture(String name, CallContextPropagator propagator) {
    try {
      return propagator.capture();
    } catch (ContextNotActiveException noRequest) {
      return null;
    } catch (RuntimeException failed) {
      throw ContextLog.LOG.notCaptured(name, failed);
    }
  }

  <V extends @Nullable Object> V with(Map<String, String> values, Callable<V> work)
      throws Exception {
    Deque<Runnable> resets = new ArrayDeque<>(byName.size());
    try {
      byName.forEach(
          (name, propagator) -> resets.push(restore(name, propagator, values.get(name))));
      return work.call();
    } finally {
      resets.forEach(Runnable::run);
    }
  }

  private static Runnable restore(
      String name, CallContextPropagator propagator, @Nullable String value) {
    try {
      CallContextPropagator.Scope scope = propagator.restore(value);
      return () -> reset(name, scope);
    } catch (RuntimeException failed) {
      throw ContextLog.LOG.notRestored(name, failed);
    }
  }

  private static void reset(String name, CallContextPropagator.Scope scope) {
    try {
      scope.close();
    } catch (RuntimeException failed) {
      ContextLog.LOG.notReset(name, failed);
    }
  }
}
