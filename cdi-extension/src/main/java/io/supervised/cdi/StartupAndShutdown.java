package io.supervised.cdi;

import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Handles the events {@code Startup} and {@code Shutdown} if the application observes them: children start after its {@code Startup}
 * observers and stop before its {@code Shutdown} observers. CDI 3 lacks both classes, so they are matched by name and taken from the
 * observers.
 */
final class StartupAndShutdown {

  private static final String STARTUP = "jakarta.enterprise.event.Startup";
  private static final String SHUTDOWN = "jakarta.enterprise.event.Shutdown";

  /** Half of the maximum, since containers may compare priorities by subtraction. */
  private static final int LAST = Integer.MAX_VALUE / 2;

  private @Nullable Type startup;

  /**
   * Inspects an observer of the application. Each {@code Shutdown} observer is wrapped to stop the children first, because servers notify a
   * web application of the shutdown before the archive of this library.
   */
  <T> void see(ProcessObserverMethod<T, ?> event, Runnable stop) {
    ObserverMethod<T> observer = event.getObserverMethod();
    Type observed = observer.getObservedType();
    if (observed.getTypeName().equals(STARTUP)) {
      startup = observed;
    } else if (observed.getTypeName().equals(SHUTDOWN)) {
      event.configureObserverMethod().notifyWith(context -> {
        stop.run();
        observer.notify(context);
      });
    }
  }

  boolean isStartupObserved() {
    return startup != null;
  }

  /** Adds an observer that starts the children after all other {@code Startup} observers. */
  void publish(AfterBeanDiscovery event, Runnable start) {
    if (startup != null) {
      event
          .addObserverMethod()
          .beanClass(SupervisedExtension.class)
          .observedType(startup)
          .priority(LAST)
          .notifyWith(any -> start.run());
    }
  }
}
