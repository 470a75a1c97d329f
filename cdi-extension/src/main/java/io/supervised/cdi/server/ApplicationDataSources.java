package io.supervised.cdi.server;

import io.supervised.cdi.config.DataSourceLookup;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.failure.Unchecked;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * Finds the configured data sources of the application: in JNDI, as a CDI bean of that name, or as the only such bean. Each is looked up
 * once, in the application's contexts, because only they resolve {@code java:comp}. Thread-safe.
 */
public final class ApplicationDataSources implements DataSourceLookup {

  /** TomEE binds a resource under its own name only for an application that declares a reference to it. */
  private static final String TOMEE_RESOURCES = "java:openejb/Resource/";

  private final BeanManager container;
  private final ApplicationContexts contexts;
  private final Queue<ContainerObject<?>> held = new ConcurrentLinkedQueue<>();
  private final Map<String, DataSource> found = new HashMap<>();
  private volatile boolean over;

  public ApplicationDataSources(BeanManager container, ApplicationContexts contexts) {
    this.container = container;
    this.contexts = contexts;
  }

  @Override
  public synchronized DataSource find(String name) {
    return found.computeIfAbsent(
        name, wanted -> Unchecked.call(() -> contexts.in(() -> lookUp(wanted))));
  }

  /**
   * Looks names up in JNDI on the application's thread, before that thread waits for the node to start. In an EAR, this also finds
   * a name that the main module lacks. A name that is not bound yet is left to {@link #find}.
   */
  public synchronized void lookUpInAdvance(List<String> names) {
    for (String name : names) {
      try {
        if (!name.isEmpty()) {
          found.computeIfAbsent(name, wanted -> inNaming(wanted).orElse(null));
        }
      } catch (RuntimeException notYet) {
        ExtensionLog.LOG.debugf(notYet, "JNDI does not provide '%s' yet", name);
      }
    }
  }

  private DataSource lookUp(String name) {
    Optional<DataSource> named = name.isEmpty() ? Optional.empty() : inNaming(name);
    return named
        .or(() -> inContainer(name))
        .or(() -> inNaming(TOMEE_RESOURCES + name))
        .orElseThrow(() -> ExtensionLog.LOG.noDataSource(name));
  }

  /** Does not wait for a look-up that hangs. */
  public void release() {
    over = true;
    for (ContainerObject<?> next = held.poll(); next != null; next = held.poll()) {
      next.release();
    }
  }

  @SuppressWarnings("BanJNDI") // the name is the application's own configuration
  private static Optional<DataSource> inNaming(String name) {
    try {
      return new InitialContext().lookup(name) instanceof DataSource source
          ? Optional.of(source)
          : Optional.empty();
    } catch (NamingException notThere) {
      ExtensionLog.LOG.debugf(notThere, "no data source '%s' in JNDI", name);
      return Optional.empty();
    }
  }

  private Optional<DataSource> inContainer(String name) {
    Annotation meant = switch (name) {
      case "" -> Any.Literal.INSTANCE;
      // The default data source of Quarkus has neither a JNDI name nor a bean name.
      case "java:comp/DefaultDataSource" -> Default.Literal.INSTANCE;
      default -> NamedLiteral.of(name);
    };
    try {
      Bean<?> bean = container.resolve(container.getBeans(DataSource.class, meant));
      if (bean == null) {
        return Optional.empty();
      }
      ContainerObject<?> made = new ContainerObject<>(container, bean, DataSource.class);
      held.add(made);
      if (over) {
        release();
      }
      return Optional.ofNullable((DataSource) made.get());
    } catch (AmbiguousResolutionException several) {
      ExtensionLog.LOG.debugf(several, "several data sources '%s'", name);
      return Optional.empty();
    }
  }
}
