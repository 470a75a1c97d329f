package io.supervised.cdi;

import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles the events {@code Startup} and {@code Shutdown} if the application observes them: children start after its {@code Startup}
 * observers and stop before its {@code Shutdown} observers.
 */
final class StartupAndShutdown {

  private @Nullable Type startup;

  /**
   * Inspects an observer of the application. Each {@code Shutdown} observer is wrapped to stop the children first, because servers notify a
   * web application of the shutdown before the archive of this library.
   */
  <T> void see(ProcessObserverMethod<T, ?> event, Runnable stop) {
    ObserverMethod<T> observer = event.getObserverMethod();
    Type observed = observer.getObservedType();
    if (observed.equals(Startup.class)) {
      startup = observed;
    } else if (observed.equals(Shutdown.class) && !observer.isAsync()) {
      event.setObserverMethod(new ForwardingObserver<T>(
          observer.getBeanClass(),
          observed,
          observer.getObservedQualifiers(),
          observer.getPriority(),
          context -> {
            stop.run();
            observer.notify(context);
          }));
    }
  }

  /** The type of the event {@code Startup}; empty if nothing observes it. */
  Optional<Type> startup() {
    return Optional.ofNullable(startup);
  }
}
