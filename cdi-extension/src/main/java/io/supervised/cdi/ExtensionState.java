package io.supervised.cdi;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildContext;
import io.supervised.cdi.config.ConfigReader;
import io.supervised.cdi.config.Settings;
import io.supervised.cdi.inject.ChildPoints;
import io.supervised.cdi.inject.CreationContext;
import io.supervised.cdi.inject.PassivatingTarget;
import io.supervised.cdi.inject.StubUsers;
import io.supervised.cdi.inject.StubbingTarget;
import io.supervised.cdi.inject.SupervisedPoints;
import io.supervised.cdi.inject.SupervisorPoints;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.ApplicationDataSources;
import io.supervised.cdi.server.ServerExecutors;
import io.supervised.cdi.telemetry.HealthProbes;
import io.supervised.cdi.telemetry.Telemetry;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.options.Configuration;
import io.supervised.engine.store.Store;
import io.supervised.engine.stub.StubClass;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds what one container's extension needs from the first event of the container to the last. */
final class ExtensionState {

  private final Deployment deployment = new Deployment();
  private final SupervisedPoints points = new SupervisedPoints(deployment.types());
  private final StartupAndShutdown startupAndShutdown = new StartupAndShutdown();
  private final ChildPoints childPoints = new ChildPoints();
  private final SupervisorPoints supervisorPoints = new SupervisorPoints();
  private final StubUsers stubUsers = new StubUsers();
  private final CreationContext frames = new CreationContext();
  private final ApplicationContexts contexts = new ApplicationContexts();
  private final Map<Class<?>, SupervisedBean> beans = new ConcurrentHashMap<>();
  private final Map<Class<?>, Object> stubs = new ConcurrentHashMap<>();
  private @Nullable BeanManager container;
  private @Nullable ClassLoader loader;
  private @Nullable ApplicationDataSources dataSources;
  private @Nullable ContainerNode node;
  private @Nullable Telemetry telemetry;

  void begin(BeanManager manager, @Nullable ClassLoader application) {
    container = manager;
    loader = application == null ? ExtensionState.class.getClassLoader() : application;
  }

  void find(AnnotatedType<?> type) {
    deployment.see(type);
  }

  /**
   * Lets the container create stubs of a supervised class, and lets beans that are written to disk have them.
   */
  <T> void wrap(ProcessInjectionTarget<T> event) {
    AnnotatedType<T> annotated = event.getAnnotatedType();
    deployment.see(annotated);
    Class<T> type = annotated.getJavaClass();
    InjectionTarget<T> real = event.getInjectionTarget();
    Supplier<Set<InjectionPoint>> shown = () -> points.othersOf(real);
    if (deployment.isSupervised(type)) {
      points.takeOver(real);
      event.setInjectionTarget(new StubbingTarget<>(type, real, frames, () -> stub(type), shown));
    } else if (isPassivating(annotated)) {
      points.takeOver(real);
      event.setInjectionTarget(new PassivatingTarget<>(real, shown));
    }
  }

  private boolean isPassivating(AnnotatedType<?> type) {
    return type.getAnnotations().stream()
        .map(Annotation::annotationType)
        .anyMatch(kind -> container().isScope(kind) && container().isPassivatingScope(kind));
  }

  void remember(ProcessBean<?> event) {
    deployment.enabled(event.getBean(), event.getAnnotated());
  }

  <T> void guard(ProcessObserverMethod<T, ?> event) {
    startupAndShutdown.see(event, this::stop);
    Class<?> bean = event.getObserverMethod().getBeanClass();
    if (deployment.isSupervised(bean)) {
      ClusterObservers.handOn(event, bean, this::supervisor);
    } else {
      ClusterObservers.guard(event);
    }
  }

  void remember(InjectionPoint point) {
    childPoints.see(point);
    supervisorPoints.see(point);
    stubUsers.see(point);
  }

  void check(InjectionPoint point) {
    deployment.contextAt(point);
  }

  /** Reads the configuration and reports every problem there is, in one error. */
  void configure(AfterBeanDiscovery event) {
    ApplicationDataSources sources = new ApplicationDataSources(container(), contexts);
    dataSources = sources;
    ConfigReader config = new ConfigReader(
        Settings.of(requireNonNull(loader)), sources, new ServerExecutors(contexts));
    Configuration configuration = config.node();
    Consumer<SupervisedBean> stubbed = bean -> beans.put(bean.type(), bean);
    List<SupervisedBean> configured =
        deployment.configured(config, container(), frames, contexts, stubbed);
    configured.forEach(stubbed);
    config.warnOfUnknownKeys();
    configuration = config.withSettings(configuration);
    List<String> problems = new ArrayList<>(LibraryCopies.problems(requireNonNull(loader)));
    problems.addAll(deployment.problems());
    problems.addAll(childPoints.problems(configured));
    problems.addAll(supervisorPoints.problems(configuration.supervisors().keySet()));
    problems.addAll(config.problems());
    if (configuration.cluster().store().filter(Store::isShared).isEmpty()) {
      configured.stream()
          .filter(SupervisedBean::hasTransactionalState)
          .forEach(
              bean -> problems.add(ExtensionLog.LOG.noDatabaseStore(bean.type().getName())));
    }
    if (!problems.isEmpty()) {
      event.addDefinitionError(
          ExtensionLog.LOG.problems(problems.size(), "\n  " + String.join("\n  ", problems)));
    } else if (configured.isEmpty()) {
      ExtensionLog.LOG.noBeans();
    } else {
      deployment.warn(configured, configuration.calls().allowed());
    }
    childPoints.publish(event, configured, this::supervisor);
    SupervisorPoints.publish(
        event, configuration.supervisors().keySet(), name -> supervisor().named(name));
    startupAndShutdown.publish(event, this::start);
    publishHealth(event, configured);
    publishTelemetry(event);
    node = new ContainerNode(
        telemetry == null ? configuration : telemetry.traced(configuration),
        telemetry == null ? configured : telemetry.observed(configured),
        container(),
        contexts,
        telemetry == null ? listener -> listener : telemetry::traced,
        requireNonNull(loader));
  }

  /** For runtimes that have somebody who asks for it. */
  private void publishHealth(AfterBeanDiscovery event, List<SupervisedBean> configured) {
    Class<?> application =
        configured.isEmpty() ? SupervisedExtension.class : configured.get(0).type();
    try {
      HealthProbes.publish(event, application, this::supervisor);
    } catch (LinkageError noHealth) {
      ExtensionLog.LOG.trace("nobody asks for the health of the node", noHealth);
    }
  }

  /** The same for those who count. */
  private void publishTelemetry(AfterBeanDiscovery event) {
    try {
      Telemetry counting = new Telemetry();
      counting.publish(event, SupervisedExtension.class);
      telemetry = counting;
    } catch (LinkageError noTelemetry) {
      ExtensionLog.LOG.trace("nobody counts what the node does", noTelemetry);
    }
  }

  /** Validates the injection points that were kept from the container, and what is done with stubs. */
  void validate(AfterDeploymentValidation event) {
    points.validate(container(), deployment.beans(), event::addDeploymentProblem);
    stubUsers.warn(deployment::isSupervised);
  }

  /** The application context is there. What observes {@code Startup} comes next, and prepares what children need. */
  void initialized() {
    contexts.capture();
    if (telemetry != null) {
      telemetry.begin(container(), supervisor());
    }
    if (startupAndShutdown.isStartupObserved()) {
      node().startWhenNeeded();
    } else {
      start();
    }
  }

  private void start() {
    node().start();
  }

  /** Also called when the deployment failed before there was a node. */
  void stop() {
    if (telemetry != null) {
      telemetry.end();
    }
    if (node != null) {
      node.stop();
    }
    if (dataSources != null) {
      dataSources.release();
    }
  }

  ClusterSupervisor supervisor() {
    return node().supervisor();
  }

  private ContainerNode node() {
    return requireNonNull(node, "the container has not finished discovery");
  }

  ChildContext childContext() {
    ChildContext child = frames.child();
    if (child == null) {
      throw ExtensionLog.LOG.noChild();
    }
    return child;
  }

  /** The one stub of a bean for this container. */
  private <T> T stub(Class<T> type) {
    return type.cast(stubs.computeIfAbsent(
        type,
        none -> StubClass.of(type)
            .create(new BeanStub(
                requireNonNull(beans.get(type), "not configured"), this::supervisor))));
  }

  private BeanManager container() {
    return requireNonNull(container, "the container has not begun discovery");
  }
}
