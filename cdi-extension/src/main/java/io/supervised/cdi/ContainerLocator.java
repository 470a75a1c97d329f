package io.supervised.cdi;

import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.ChildReferences.Finder;
import io.supervised.engine.call.SupervisorLocator;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import java.util.Optional;

/** Looks up beans in the current thread's container, for objects that the container did not create and that therefore have no injection. */
public final class ContainerLocator implements SupervisorLocator {

  @Override
  public Optional<Finder> locate() {
    return find(ClusterSupervisor.class).map(supervisor -> supervisor::anyChild);
  }

  @Override
  public Optional<Supervisor> supervisor(String name) {
    return find(ClusterSupervisor.class).map(node -> name.isEmpty() ? node : node.named(name));
  }

  static Optional<SupervisedExtension> extension() {
    return find(SupervisedExtension.class);
  }

  public static <T> Optional<T> find(Class<T> type) {
    try {
      Instance<T> found = CDI.current().select(type);
      return found.isResolvable() ? Optional.of(found.get()) : Optional.empty();
    } catch (IllegalStateException noContainer) {
      return Optional.empty();
    }
  }
}
