package io.supervised.cdi.definition;

import io.supervised.engine.base.stub.Declarations;
import io.supervised.spi.CallContextPropagator;
import io.supervised.spi.Handler;
import io.supervised.spi.IdentitySource;
import io.supervised.spi.LockCatalog;
import io.supervised.spi.OutboxReceiver;
import io.supervised.spi.WorkCatalog;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the ordinary beans that implement the SPI during the deployment. The container cannot be asked for them later,
 * because on Payara the extension's {@code BeanManager} sees no bean of another archive. Thread-safe. */
public final class LibraryBeans {

  private static final List<Class<?>> SERVICES = List.of(
      WorkCatalog.class,
      LockCatalog.class,
      OutboxReceiver.class,
      CallContextPropagator.class,
      IdentitySource.class);

  private final Set<Class<?>> handlers = new LinkedHashSet<>();
  private final Set<Bean<?>> services = new LinkedHashSet<>();
  private final HandlerBeans declared = new HandlerBeans();

  /** Records any enabled bean with its class. */
  public synchronized void see(Class<?> type, Bean<?> bean) {
    if (Declarations.typesOf(type).stream()
        .anyMatch(each -> each.isAnnotationPresent(Handler.class))) {
      handlers.add(type);
    }
    if (SERVICES.stream().anyMatch(bean.getTypes()::contains)) {
      services.add(bean);
    }
    declared.see(type, bean);
  }

  public HandlerBeans declared() {
    return declared;
  }

  public synchronized List<Class<?>> handlers() {
    return List.copyOf(handlers);
  }

  /** Returns the beans of one of the {@link #SERVICES}, once the container has started. */
  public <T> List<T> instancesOf(Class<T> service, BeanManager container) {
    return references(beansOf(service), service, container);
  }

  /** As {@link #instancesOf}, for those that a look-up in this container does not find. */
  public <T> List<T> hiddenFrom(BeanManager container, Class<T> service) {
    Set<Bean<?>> visible = container.getBeans(service, Any.Literal.INSTANCE);
    return references(
        beansOf(service).stream().filter(bean -> !visible.contains(bean)).toList(),
        service,
        container);
  }

  private static <T> List<T> references(
      List<Bean<?>> beans, Class<T> service, BeanManager container) {
    return beans.stream()
        .map(bean -> container.getReference(bean, service, container.createCreationalContext(bean)))
        .map(service::cast)
        .toList();
  }

  private synchronized List<Bean<?>> beansOf(Class<?> service) {
    return services.stream().filter(bean -> bean.getTypes().contains(service)).toList();
  }
}
