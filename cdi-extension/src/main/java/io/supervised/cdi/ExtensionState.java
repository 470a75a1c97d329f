package io.supervised.cdi;

import static java.util.Objects.requireNonNull;

import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.cdi.context.CallerPrincipal;
import io.supervised.cdi.inject.PassivatingTarget;
import io.supervised.cdi.inject.StubbingTarget;
import io.supervised.cdi.inject.SupervisedPoints;
import io.supervised.cdi.inject.SupervisorPoints;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.server.GridPreloader;
import io.supervised.cdi.telemetry.HealthProbes;
import io.supervised.cdi.transaction.AbandonedTransactions;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import io.supervised.event.EventDelivery;
import io.supervised.spi.Handlers;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessSyntheticObserverMethod;
import java.lang.annotation.Annotation;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects the {@link SupervisedRuntime} to the lifecycle events of a CDI Full container. */
final class ExtensionState {

  private final SupervisedRuntime runtime = new SupervisedRuntime(new ContainerAdapter() {});
  private final Deployment deployment = runtime.deployment();
  private final SupervisedPoints points = new SupervisedPoints(deployment.types());
  private final StartupAndShutdown startupAndShutdown = new StartupAndShutdown();
  private final ModuleStarts modules = new ModuleStarts(runtime);

  /** By bean class, because {@link ObserverMethod#getDeclaringBean} returns null on OpenWebBeans. */
  private final Map<Class<?>, Class<? extends Annotation>> scopes = new ConcurrentHashMap<>();

  private @Nullable BeanManager container;
  private @Nullable ClassLoader loader;
  private @Nullable AbandonedTransactions transactions;

  void begin(BeanManager manager, @Nullable ClassLoader application) {
    LoggingCheck.verify();
    GridPreloader.begin();
    container = manager;
    transactions = new AbandonedTransactions(manager);
    loader = application == null ? ExtensionState.class.getClassLoader() : application;
  }

  void find(AnnotatedType<?> type) {
    deployment.see(type);
  }

  void findHandler(ProcessAnnotatedType<?> event) {
    deployment.libraries().declared().see(event, container());
  }

  /** Makes the container create stubs of a supervised class, and allows stubs in beans with a passivating scope. */
  <T> void wrap(ProcessInjectionTarget<T> event) {
    AnnotatedType<T> annotated = event.getAnnotatedType();
    deployment.see(annotated);
    Class<T> type = annotated.getJavaClass();
    InjectionTarget<T> real = event.getInjectionTarget();
    Supplier<Set<InjectionPoint>> shown = () -> points.othersOf(real);
    if (deployment.isSupervised(type)) {
      points.takeOver(real);
      event.setInjectionTarget(
          new StubbingTarget<>(annotated, real, runtime.frames(), () -> runtime.stub(type), shown));
    } else if (isPassivating(annotated)) {
      points.takeOver(real);
      event.setInjectionTarget(new PassivatingTarget<>(real, shown));
    } else {
      CallerPrincipal.install(event, runtime::calls);
    }
  }

  private boolean isPassivating(AnnotatedType<?> type) {
    return type.getAnnotations().stream()
        .map(Annotation::annotationType)
        .anyMatch(kind -> container().isScope(kind) && container().isPassivatingScope(kind));
  }

  void remember(ProcessBean<?> event) {
    deployment.enabled(event.getBean(), event.getAnnotated());
    runtime.userPoints().see(event.getBean());
    if (event.getAnnotated() instanceof AnnotatedType<?> type) {
      scopes.putIfAbsent(type.getJavaClass(), event.getBean().getScope());
      modules.see(type.getJavaClass());
      runtime.userPoints().see(type);
    }
  }

  <T> void guard(ProcessObserverMethod<T, ?> event) {
    Class<?> bean = event.getObserverMethod().getBeanClass();
    if (!deployment.isSupervised(bean)) {
      startupAndShutdown.see(event, this::stop);
    }
    AnnotatedMethod<?> method =
        event instanceof ProcessSyntheticObserverMethod ? null : event.getAnnotatedMethod();
    boolean usesMetadata = method != null
        && List.of(method.getJavaMember().getParameterTypes()).contains(EventMetadata.class);
    boolean ofChildren = deployment.isSupervised(bean) && method != null && !method.isStatic();
    Class<? extends Annotation> scope = scopes.getOrDefault(bean, Dependent.class);
    if (!ofChildren && runtime.subscribe(event.getObserverMethod(), scope, usesMetadata)) {
      ClusterObservers.restrict(event, this::isolate);
    } else if (deployment.isSupervised(bean) && method != null) {
      ClusterObservers.handOn(event, bean, this::supervisor);
    } else {
      ClusterObservers.guard(event, this::isolate);
    }
  }

  private void isolate(ObserverMethod<?> observer, Runnable notification) {
    Runnable isolated = () -> transactions().notify(observer, notification);
    if (runtime.contexts().isEar()) {
      runtime.contexts().execute(observer.getBeanClass(), isolated);
    } else {
      isolated.run();
    }
  }

  /** Resolved at each notification, because OpenWebBeans announces the observers of extensions before discovery begins. */
  private AbandonedTransactions transactions() {
    return requireNonNull(transactions, "the container has not begun discovery");
  }

  void remember(InjectionPoint point) {
    runtime.see(point);
  }

  void check(InjectionPoint point) {
    deployment.contextAt(point);
  }

  /** Reads the configuration and reports all problems in one error. */
  void configure(AfterBeanDiscovery event) {
    runtime.configure(container(), requireNonNull(loader), event::addDefinitionError);
    runtime.childPoints().publish(event, container(), runtime.beans(), this::supervisor);
    SupervisorPoints.publish(
        event, runtime.supervisorNames(), name -> supervisor().named(name));
    modules.publish(
        event,
        requireNonNull(loader),
        runtime.beans().stream().<Class<?>>map(SupervisedBean::type).toList(),
        startupAndShutdown.startup());
    publishHealth(event, runtime.beans());
    event.addObserverMethod(ForwardingObserver.first(
        ClusterWide.Literal.INSTANCE,
        (fired, metadata) -> runtime.forward(fired, metadata, false)));
    event.addObserverMethod(
        ForwardingObserver.first(Durable.Literal.INSTANCE, runtime.durableEvents()::forward));
    event
        .addBean()
        .types(EventDelivery.class)
        .scope(Dependent.class)
        .createWith(context -> runtime.durableEvents().delivery());
    event
        .addBean()
        .types(Handlers.class)
        .scope(Dependent.class)
        .createWith(context -> runtime.handlers());
  }

  void firedAsync(Object event, EventMetadata metadata) {
    runtime.forward(event, metadata, true);
  }

  /** Adds the health probes if the runtime has MicroProfile Health. */
  private void publishHealth(AfterBeanDiscovery event, List<SupervisedBean> configured) {
    Class<?> application =
        configured.isEmpty() ? SupervisedExtension.class : configured.get(0).type();
    try {
      HealthProbes.publish(event, application, this::supervisor);
    } catch (LinkageError noHealth) {
      ExtensionLog.LOG.trace("nobody asks for the health of the node", noHealth);
    }
  }

  /** Validates the injection points that were hidden from the container. */
  void validate(AfterDeploymentValidation event) {
    points.validate(container(), deployment.beans(), event::addDeploymentProblem);
    modules.validated();
  }

  void initializing() {
    modules.initializing();
  }

  void handshake(Principal user, Predicate<String> hasRole) {
    runtime.handshake(user, hasRole);
  }

  void initialized() {
    modules.initialized();
  }

  void stop() {
    runtime.stop();
  }

  ClusterSupervisor supervisor() {
    return runtime.supervisor();
  }

  ChildContext childContext() {
    return runtime.childContext();
  }

  private BeanManager container() {
    return requireNonNull(container, "the container has not begun discovery");
  }

  CallerIdentity callerIdentity() {
    return runtime.callerIdentity();
  }
}
