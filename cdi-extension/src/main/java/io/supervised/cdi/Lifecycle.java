package io.supervised.cdi;

import static jakarta.interceptor.Interceptor.Priority.LIBRARY_AFTER;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link ModuleStarts} when the archive of this library is initialized. Stops the node at
 * the first sign that the application is shutting down.
 */
@ApplicationScoped
public class Lifecycle {

  /** Half of the minimum priority, since containers may compare priorities by subtraction. */
  static final int FIRST = Integer.MIN_VALUE / 2;

  static final int AFTER_APPLICATION = LIBRARY_AFTER + 900;

  private final @Nullable SupervisedExtension extension;

  /** For the container's client proxy. */
  public Lifecycle() {
    this.extension = null;
  }

  @Inject
  public Lifecycle(SupervisedExtension extension) {
    this.extension = extension;
  }

  public void prepare(@Observes @Priority(FIRST) @Initialized(ApplicationScoped.class) Object any) {
    if (extension != null) {
      extension.initializing();
    }
  }

  public void start(
      @Observes @Priority(AFTER_APPLICATION) @Initialized(ApplicationScoped.class) Object any) {
    if (extension != null) {
      extension.initialized();
    }
  }

  public void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object any) {
    destroyed();
  }

  @PreDestroy
  public void destroyed() {
    if (extension != null) {
      extension.stop();
    }
  }
}
