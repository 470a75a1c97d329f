package io.supervised.cdi.server;

import io.supervised.engine.base.reflect.Reflection;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The contexts of one module of an EAR. Thread-safe. */
final class ModuleContexts {

  private final EarModule module;
  private volatile boolean announced;
  private volatile @Nullable Executor captured;
  private volatile @Nullable String boundName;
  private @Nullable Runnable binding;

  ModuleContexts(EarModule module) {
    this.module = module;
  }

  EarModule module() {
    return module;
  }

  /** Null while the module has no context service. */
  @Nullable
  Executor captured() {
    return captured;
  }

  /** Captures the contexts before the server has announced the module, unless they are known. */
  synchronized void captureEarly() {
    if (captured == null) {
      module.enter(this::capture);
    }
  }

  /** Binds the JNDI names of a module that has not started, if the server permits that. */
  synchronized void bindEarly() {
    if (binding == null && !hasNames()) {
      try {
        module.enter(() -> binding = module.binding().get());
      } catch (RuntimeException refused) {
        ServerLog.LOG.notBoundEarly(module.name(), refused);
      }
    }
  }

  synchronized void release() {
    try {
      Optional.ofNullable(binding).ifPresent(Runnable::run);
    } catch (RuntimeException failed) {
      ServerLog.LOG.notReleased(failed);
    }
    binding = () -> {}; // nothing is bound after the stop
  }

  /** Called with the payload of {@code @Initialized}. Only a servlet context proves that the thread is in this module. */
  synchronized void announce(Object event) {
    if (announced) {
      return;
    }
    if (!module.web()) {
      module.enter(this::capture);
      announced = true;
    } else if (Reflection.findClass("jakarta.servlet.ServletContext", module.loader())
        .filter(type -> type.isInstance(event))
        .isPresent()) {
      capture();
      announced = true;
    }
  }

  private void capture() {
    captured = ApplicationContexts.ofThisThread().orElse(captured);
  }

  /** Whether this is the value of its {@code java:module/ModuleName}, which a descriptor can choose. */
  boolean isBoundAs(String name) {
    if (boundName == null) {
      module.enter(() -> ServerContexts.moduleName().ifPresent(found -> boundName = found));
    }
    return name.equals(boundName);
  }

  /** Whether a bean of the module can be injected with its resources and session beans. */
  boolean isReady() {
    return announced || (hasNames() && module.injectable().getAsBoolean());
  }

  /** Whether the server has bound the JNDI names of the module. */
  private boolean hasNames() {
    if (announced) {
      return true;
    }
    AtomicBoolean bound = new AtomicBoolean();
    module.enter(() -> bound.set(ServerContexts.moduleName().isPresent()
        && (!module.web() || ServerContexts.hasComponent())));
    return bound.get();
  }
}
