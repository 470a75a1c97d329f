package io.supervised.cdi.context;

import io.supervised.spi.CallContextPropagator;
import org.jboss.logging.MDC;
import org.jspecify.annotations.Nullable;

/** Carries one entry of the mapped diagnostic context of the logging backend that JBoss Logging has selected. */
record MdcPropagator(String key) implements CallContextPropagator {

  @Override
  public String name() {
    return "mdc:" + key;
  }

  /** Truncates the value, because a log entry must not fail a call. */
  @Override
  public @Nullable String capture() {
    Object value = MDC.get(key);
    if (value == null) {
      return null;
    }
    String text = value.toString();
    return text.substring(0, Math.min(text.length(), Propagators.MAX_LENGTH));
  }

  @Override
  public CallContextPropagator.Scope restore(@Nullable String value) {
    Object previous = MDC.get(key);
    set(value);
    return () -> set(previous);
  }

  private void set(@Nullable Object value) {
    if (value == null) {
      MDC.remove(key);
    } else {
      MDC.put(key, value);
    }
  }
}
