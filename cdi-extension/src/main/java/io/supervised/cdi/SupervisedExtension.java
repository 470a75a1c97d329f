package io.supervised.cdi;

import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.cdi.broadcast.ApplicationEvents;
import io.supervised.cdi.broadcast.DurableEvents;
import io.supervised.cdi.definition.MissingBeans;
import io.supervised.cdi.definition.RestScopes;
import io.supervised.cdi.definition.SupervisedAnnotations;
import io.supervised.cdi.inject.ChildScoped;
import io.supervised.cdi.repetition.ProxiedCalls;
import io.supervised.cdi.repetition.RunInterceptors;
import io.supervised.cdi.repetition.TrackedMethods;
import io.supervised.cdi.repetition.UnitInterceptor;
import io.supervised.cdi.transaction.GuardedResource;
import io.supervised.cdi.transaction.KeyedUnits;
import io.supervised.cdi.transaction.TransactionGuards;
import io.supervised.cdi.transaction.TransactionInterceptor;
import io.supervised.cdi.transaction.TransactionalBeans;
import io.supervised.cdi.transaction.UserTransactionDecorator;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.WithAnnotations;
import java.security.Principal;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Observes the lifecycle events of the container, and delegates each step. */
public class SupervisedExtension implements Extension, ApplicationEvents.Forwarder {

  private final ExtensionState state = new ExtensionState();
  private final MissingBeans missingBeans = new MissingBeans();

  public void begin(@Observes BeforeBeanDiscovery event, BeanManager container) {
    state.begin(container, Thread.currentThread().getContextClassLoader());
    event.addScope(ChildScoped.class, false, false);
    event.addAnnotatedType(
        container.createAnnotatedType(Lifecycle.class), Lifecycle.class.getName());
    event.addAnnotatedType(
        container.createAnnotatedType(TransactionInterceptor.class),
        TransactionInterceptor.class.getName());
    event.addAnnotatedType(
        container.createAnnotatedType(UnitInterceptor.class), UnitInterceptor.class.getName());
    event.addAnnotatedType(
        container.createAnnotatedType(UserTransactionDecorator.class),
        UserTransactionDecorator.class.getName());
    Stream.concat(RunInterceptors.ALL.stream(), TransactionGuards.BEANS.stream())
        .forEach(
            type -> event.addAnnotatedType(container.createAnnotatedType(type), type.getName()));
    event.addAnnotatedType(
        container.createAnnotatedType(KeyedUnits.class), KeyedUnits.class.getName());

    event.addAnnotatedType(
        container.createAnnotatedType(ProxiedCalls.class), ProxiedCalls.class.getName());
  }

  public <T> void find(
      @Observes @WithAnnotations({Supervised.class, SupervisedEntity.class})
          ProcessAnnotatedType<T> event) {
    state.find(event.getAnnotatedType());
  }

  /** Late, so that it sees the annotations that other extensions add. */
  public <T> void track(@Observes @Priority(Integer.MAX_VALUE) ProcessAnnotatedType<T> event) {
    if (SupervisedAnnotations.of(event.getAnnotatedType()).isPresent()) {
      RestScopes.removeDefault(event);
      TransactionalBeans.bind(event);
    }
    state.findHandler(event);
    TrackedMethods.bind(event);
    TransactionGuards.bind(event);
    missingBeans.see(event.getAnnotatedType());
  }

  public void complete(@Observes AfterTypeDiscovery event, BeanManager container) {
    missingBeans.addTo(event, container);
  }

  public <T> void wrap(@Observes ProcessInjectionTarget<T> event) {
    GuardedResource.install(event);
    state.wrap(event);
  }

  public <T> void remember(@Observes ProcessBean<T> event) {
    state.remember(event);
  }

  public void guard(@Observes ProcessObserverMethod<?, ?> event) {
    state.guard(event);
  }

  public <T> void check(@Observes ProcessInjectionPoint<T, ChildContext> event) {
    state.check(event.getInjectionPoint());
  }

  /** With type variables instead of wildcards, OpenWebBeans omits the points whose type is parameterized. */
  public void remember(@Observes ProcessInjectionPoint<?, ?> event) {
    state.remember(event.getInjectionPoint());
  }

  public void publish(@Observes AfterBeanDiscovery event) {
    state.configure(event);
    event
        .addBean()
        .types(Supervisor.class, Object.class)
        .scope(ApplicationScoped.class)
        .produceWith(i -> state.supervisor());
    event
        .addBean()
        .types(ClusterSupervisor.class)
        .scope(Dependent.class)
        .produceWith(i -> state.supervisor());
    event
        .addBean()
        .types(ChildContext.class, Object.class)
        .scope(ChildScoped.class)
        .createWith(context -> state.childContext());
    event
        .addBean()
        .types(CallerIdentity.class, Object.class)
        .scope(ApplicationScoped.class)
        .produceWith(i -> state.callerIdentity());
    event.addContext(new ChildScoped.Always());
  }

  public void validate(@Observes AfterDeploymentValidation event) {
    state.validate(event);
  }

  /** Not a synthetic observer, because OpenWebBeans never completes the stage of {@code fireAsync} if one of those throws. */
  public void refuse(@ObservesAsync @ClusterWide Object event, EventMetadata metadata) {
    state.firedAsync(event, metadata);
  }

  public void refuseDurable(@ObservesAsync @Durable Object event) {
    DurableEvents.refuseAsync(event);
  }

  public void end(@Observes BeforeShutdown event) {
    state.stop();
  }

  /** For {@link HandshakeFilter}. */
  public void handshake(Principal user, Predicate<String> hasRole) {
    state.handshake(user, hasRole);
  }

  /** For {@link Lifecycle}. */
  public void initializing() {
    state.initializing();
  }

  /** For {@link Lifecycle}. */
  public void initialized() {
    state.initialized();
  }

  /** For {@link Lifecycle}. */
  public void stop() {
    state.stop();
  }
}
