package io.supervised.cdi;

import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import java.lang.reflect.Type;
import java.security.ProtectionDomain;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Waits until the modules with supervised beans have started. Weld announces the start of this library before that of a web module, whose
 * JNDI names may not be bound until then. CDI notifies an observer when the module of its bean class starts, so each archive that shares a
 * class loader with a supervised bean gets one. Thread-safe.
 */
final class ModuleStarts {

  /** Half of the maximum, since containers may compare priorities by subtraction. */
  private static final int LAST = Integer.MAX_VALUE / 2;

  /** One bean class of each archive. */
  private final Map<ProtectionDomain, Class<?>> archives = new ConcurrentHashMap<>();

  private final Set<Class<?>> awaited = new HashSet<>();
  private boolean prepared;

  void see(Class<?> bean) {
    archives.putIfAbsent(bean.getProtectionDomain(), bean);
  }

  /**
   * Adds the observers.
   *
   * @param startup the type of the event {@code Startup}, if the application observes it; a module has then started after those observers
   * @param start runs if a module starts last, after {@link #prepared}
   */
  synchronized void publish(
      AfterBeanDiscovery event,
      Collection<Class<?>> supervised,
      Optional<Type> startup,
      Runnable start) {
    Set<ClassLoader> loaders =
        supervised.stream().map(Class::getClassLoader).collect(Collectors.toSet());
    awaited.add(Lifecycle.class);
    archives.values().stream()
        .filter(bean -> loaders.contains(bean.getClassLoader()))
        .forEach(awaited::add);
    archives.clear();
    for (Class<?> bean : awaited) {
      event.addObserverMethod(new ForwardingObserver(
          bean,
          startup.orElse(Object.class),
          startup.isPresent() ? Set.of() : Set.of(Initialized.Literal.APPLICATION),
          startup.isPresent() ? LAST : Lifecycle.START_PRIORITY - 1,
          (fired, metadata) -> {
            if (started(bean)) {
              start.run();
            }
          }));
    }
  }

  private synchronized boolean started(Class<?> bean) {
    return awaited.remove(bean) && awaited.isEmpty() && prepared;
  }

  /** The node can start from now on. Returns whether the modules have already started, so that the caller must start it. */
  synchronized boolean prepared() {
    prepared = true;
    return awaited.isEmpty();
  }
}
