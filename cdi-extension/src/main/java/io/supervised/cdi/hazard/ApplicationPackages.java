package io.supervised.cdi.hazard;

import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the classes of an application from those of its libraries, which may share its class loader and its jar. */
public record ApplicationPackages(Set<String> domains) {

  private static final String OWN_DOMAIN = domainOf(Supervisor.class);
  private static final List<Class<?>> OWN_MODULES =
      List.of(Supervisor.class, ClusterSupervisor.class, ApplicationPackages.class);

  /** The application consists of the packages that begin with the same two names as one of these classes. */
  public static ApplicationPackages of(Collection<Class<?>> known) {
    return new ApplicationPackages(
        known.stream().map(ApplicationPackages::domainOf).collect(Collectors.toSet()));
  }

  public boolean contains(Class<?> type) {
    return !type.isArray() && domains.contains(domainOf(type)) && !isOwn(type);
  }

  private static String domainOf(Class<?> type) {
    String name = type.getPackageName();
    int end = name.indexOf('.', name.indexOf('.') + 1);
    return end < 0 ? name : name.substring(0, end);
  }

  private static boolean isOwn(Class<?> type) {
    return domainOf(type).equals(OWN_DOMAIN)
        && OWN_MODULES.stream()
            .anyMatch(own -> Objects.equals(
                own.getProtectionDomain().getCodeSource(),
                type.getProtectionDomain().getCodeSource()));
  }
}
