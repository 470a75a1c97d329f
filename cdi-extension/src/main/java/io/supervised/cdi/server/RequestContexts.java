package io.supervised.cdi.server;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.thread.Lazy;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs work in a request context, which it activates unless the thread has one. Controllers are pooled, because creating one takes longer
 * than most calls. Thread-safe.
 */
public final class RequestContexts {

  private final RequestProbe probe;
  private final Queue<RequestContextController> idle = new ConcurrentLinkedQueue<>();
  /** Resolved on first use, because the container must have started. */
  private final Lazy<Instance<RequestContextController>> controllers;

  public RequestContexts(BeanManager container) {
    this.controllers =
        new Lazy<>(() -> container.createInstance().select(RequestContextController.class));
    this.probe = new RequestProbe(container);
  }

  /** Whether the current thread has a request context. */
  public boolean isActive() {
    return probe.isActive();
  }

  /** As {@link #in}, for work without checked exceptions. */
  public <V> V get(Supplier<V> work) {
    return Unchecked.call(() -> in(work::get));
  }

  public <V extends @Nullable Object> V in(Callable<V> work) throws Exception {
    RequestContextController kept = idle.poll();
    RequestContextController request = kept == null ? controllers.get().get() : kept;
    boolean activated = request.activate();
    try {
      return work.call();
    } finally {
      if (activated) {
        request.deactivate();
      }
      idle.add(request);
    }
  }
}
