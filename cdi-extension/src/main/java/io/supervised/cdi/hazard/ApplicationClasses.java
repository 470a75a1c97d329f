package io.supervised.cdi.hazard;

import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.stub.ClassCache;
import io.supervised.engine.codec.reflect.JdkTypes;
import java.security.CodeSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the classes of an application from those of its libraries, which may share its class loader. Immutable. */
public final class ApplicationClasses {

  private static final ClassCache<String> ARCHIVES = new ClassCache<>(ApplicationClasses::locate);
  private static final ClassCache<String> DOMAINS = new ClassCache<>(ApplicationClasses::domainOf);
  private static final String OWN_DOMAIN = domainOf(Supervisor.class);
  private static final Set<String> OWN_MODULES =
      archivesOf(List.of(Supervisor.class, ClusterSupervisor.class, ApplicationClasses.class));

  private final Set<String> archives;
  private final Set<String> domains;

  private ApplicationClasses(Set<String> archives, Set<String> domains) {
    this.archives = archives;
    this.domains = domains;
  }

  /**
   * The classes in the archives of these, whatever their packages. The packages that begin with the same two names count
   * too, because they usually are the application's other modules.
   */
  public static ApplicationClasses of(Collection<Class<?>> known) {
    return new ApplicationClasses(
        archivesOf(known),
        known.stream().map(ApplicationClasses::domainOf).collect(Collectors.toSet()));
  }

  public boolean contains(Class<?> type) {
    if (type.isArray() || JdkTypes.isJdkClass(type)) {
      return false;
    }
    String archive = ARCHIVES.get(type);
    String domain = DOMAINS.get(type);
    // An application can be packed into one jar with this product.
    return (archives.contains(archive) || domains.contains(domain))
        && !(domain.equals(OWN_DOMAIN) && OWN_MODULES.contains(archive));
  }

  private static Set<String> archivesOf(Collection<Class<?>> types) {
    return types.stream().map(ARCHIVES::get).collect(Collectors.toSet());
  }

  /** The classes of one loader that name no location count as one archive. */
  private static String locate(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source == null || source.getLocation() == null
        ? "loader " + System.identityHashCode(type.getClassLoader())
        : source.getLocation().toString();
  }

  private static String domainOf(Class<?> type) {
    String name = type.getPackageName();
    int end = name.indexOf('.', name.indexOf('.') + 1);
    return end < 0 ? name : name.substring(0, end);
  }
}
