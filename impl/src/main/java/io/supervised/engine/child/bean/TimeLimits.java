package io.supervised.engine.child.bean;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link io.supervised.TimeLimit}s of a bean's background work.
 *
 * @param methods those of its scheduled methods and message handlers
 * @param tasks that of its scheduled tasks; null for none
 */
public record TimeLimits(
    Map<Method, Duration> methods, @Nullable Duration tasks) {

  public static final TimeLimits NONE = new TimeLimits(Map.of(), null);

  public TimeLimits {
    methods = Map.copyOf(methods);
  }

  /** Null if the method has no limit. */
  public @Nullable Duration of(Method method) {
    return methods.isEmpty() ? null : methods.get(method);
  }
}
