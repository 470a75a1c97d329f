package io.supervised.cdi.quarkus;

import io.supervised.Supervisor;
import io.supervised.cdi.SupervisedRuntime;
import io.supervised.cdi.broadcast.ApplicationEvents;
import io.supervised.cdi.broadcast.DurableEvents;
import io.supervised.cdi.transaction.KeyedUnits;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import io.supervised.spi.CallContextPropagator;
import io.supervised.spi.DataGrid;
import io.supervised.spi.IdentitySource;
import io.supervised.spi.LockCatalog;
import io.supervised.spi.OutboxReceiver;
import io.supervised.spi.ValueAdapter;
import io.supervised.spi.WorkCatalog;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.lang.annotation.Annotation;
import java.util.Comparator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The run-time half of the Quarkus support: configures, starts and stops the node. Thread-safe. */
@Singleton
public class QuarkusNode implements ApplicationEvents.Forwarder {

  private final BeanManager container;
  private final ScannedPoints points;
  private final ClassLoader loader = ApplicationClasses.loader();
  private volatile @Nullable SupervisedRuntime runtime;

  @Inject
  QuarkusNode(BeanManager container, ScannedPoints points) {
    this.container = container;
    this.points = points;
  }

  /** Quarkus removes beans that are only looked up. These injection points retain those that the runtime looks up. */
  @Inject
  @SuppressWarnings("UnusedVariable")
  void retain(
      Instance<RequestContextController> requests,
      Instance<TransactionSynchronizationRegistry> transactions,
      Instance<UserTransaction> userTransaction,
      Instance<Supervisor> supervisor,
      Instance<ClusterSupervisor> engine,
      Instance<KeyedUnits> keyedUnits,
      Instance<IdentitySource> users,
      @Any Instance<CallContextPropagator> propagators,
      @Any Instance<ValueAdapter<?, ?>> adapters,
      @Any Instance<WorkCatalog> catalogs,
      @Any Instance<LockCatalog> locks,
      @Any Instance<OutboxReceiver> receivers,
      @Any Instance<DataSource> dataSources,
      @DataGrid Instance<Object> dataGrid) {}

  /** Configures on first use, since a bean may inject a child before the startup event. */
  SupervisedRuntime runtime() {
    SupervisedRuntime configured = runtime;
    return configured == null ? configure() : configured;
  }

  private synchronized SupervisedRuntime configure() {
    if (runtime != null) {
      return runtime;
    }
    SupervisedRuntime created = new SupervisedRuntime(
        new QuarkusAdapter(container, loader, () -> runtime().supervisor()));
    container.getBeans(Object.class, Any.Literal.INSTANCE).stream()
        .filter(bean -> bean.getScope() == StubScoped.class && !isReplaced(bean))
        .sorted(Comparator.comparing(bean -> bean.getBeanClass().getName()))
        .forEach(bean -> created.see(bean, new ReflectedType<>(bean.getBeanClass())));
    container.getBeans(Object.class, Any.Literal.INSTANCE).forEach(created::see);
    points.all().forEach(created::see);
    ClusterWideObservers.all()
        .forEach(
            observer -> created.subscribe(observer, ClusterWideObservers.scopeOf(observer), false));
    created.configure(container, loader, problems -> {
      throw problems;
    });
    runtime = created;
    return created;
  }

  /** Whether an alternative is injected wherever this bean would be. */
  private boolean isReplaced(Bean<?> bean) {
    Annotation[] qualifiers = bean.getQualifiers().stream()
        .filter(qualifier -> !BeanEnhancer.isAdded(qualifier))
        .toArray(Annotation[]::new);
    try {
      Bean<?> resolved = container.resolve(container.getBeans(bean.getBeanClass(), qualifiers));
      return resolved != null && resolved.isAlternative() && !resolved.equals(bean);
    } catch (AmbiguousResolutionException subclassIsBeanToo) {
      return false;
    }
  }

  /** Lets the application's startup observers call children. */
  void prepare(@Observes @Priority(Integer.MIN_VALUE) Startup event) {
    runtime().initializing();
    runtime().initialized();
    runtime().startWhenNeeded();
  }

  void start(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
    runtime().start();
  }

  void forward(
      @Observes @Priority(Integer.MIN_VALUE) @ClusterWide Object event, EventMetadata metadata) {
    runtime().forward(event, metadata, false);
  }

  void forwardAsync(@ObservesAsync @ClusterWide Object event, EventMetadata metadata) {
    runtime().forward(event, metadata, true);
  }

  void store(@Observes @Priority(Integer.MIN_VALUE) @Durable Object event, EventMetadata metadata) {
    runtime().durableEvents().forward(event, metadata);
  }

  void storeAsync(@ObservesAsync @Durable Object event) {
    DurableEvents.refuseAsync(event);
  }

  void shutDown(@Observes @Priority(Integer.MIN_VALUE) Shutdown event) {
    stop();
  }

  /** Quarkus fires no shutdown event if a startup observer fails. */
  @PreDestroy
  void stop() {
    SupervisedRuntime configured = runtime;
    if (configured != null) {
      configured.stop();
    }
  }
}
