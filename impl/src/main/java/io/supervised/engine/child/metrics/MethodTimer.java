package io.supervised.engine.child.metrics;

import io.supervised.engine.child.bean.ObservedInstance;
import io.supervised.engine.child.bean.ObservedInstance.Run;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Measures each method from its invocation until its result is available. */
public interface MethodTimer extends ObservedInstance.Observer {

  /**
   * Records one call, on the thread that completed it.
   *
   * @param now the end of the call, by {@link System#nanoTime}
   */
  void record(Method method, long now, long nanos, @Nullable Throwable failure);

  @Override
  default Run onInvocation(Method method) {
    long begun = System.nanoTime();
    return failure -> {
      long now = System.nanoTime();
      record(method, now, now - begun, failure);
    };
  }
}
