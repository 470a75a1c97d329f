package io.supervised.cdi;

import static java.util.Objects.requireNonNull;

import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.cdi.broadcast.ApplicationEvents;
import io.supervised.cdi.broadcast.DurableEvents;
import io.supervised.cdi.config.ConfigReader;
import io.supervised.cdi.config.Settings;
import io.supervised.cdi.context.CallContexts;
import io.supervised.cdi.context.UserPoints;
import io.supervised.cdi.definition.HandlerBeans;
import io.supervised.cdi.inject.ChildPoints;
import io.supervised.cdi.inject.CreationContext;
import io.supervised.cdi.inject.SupervisorPoints;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.ApplicationDataSources;
import io.supervised.cdi.server.ServerDependencies;
import io.supervised.cdi.server.ServerExecutors;
import io.supervised.cdi.telemetry.Telemetry;
import io.supervised.cdi.transaction.JtaContainer;
import io.supervised.cdi.transaction.PersistenceUnits;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.options.Configuration;
import io.supervised.spi.Handlers;
import io.supervised.spi.LockCatalog;
import io.supervised.spi.WorkCatalog;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.security.Principal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The supervised beans and the node of one application, in any container. The portable extension or the Quarkus extension reports beans
 * and injection points, and then calls {@link #configure}, {@link #initializing}, {@link #initialized}, {@link #start} and {@link #stop}.
 */
public final class SupervisedRuntime {

  private final ContainerAdapter adapter;
  private final Deployment deployment;
  private final ChildPoints childPoints = new ChildPoints();
  private final SupervisorPoints supervisorPoints = new SupervisorPoints();
  private final UserPoints userPoints;
  private final CreationContext frames = new CreationContext();
  private final ApplicationEvents events = new ApplicationEvents(this::supervisor, frames);
  private final DurableEvents durableEvents = new DurableEvents(this::supervisor, frames);
  private final List<String> observerProblems = new CopyOnWriteArrayList<>();
  private final ApplicationContexts contexts = new ApplicationContexts();
  private final ServerDependencies dependencies = new ServerDependencies();
  private final Map<Class<?>, SupervisedBean> beans = new ConcurrentHashMap<>();
  private final Map<Class<?>, Object> stubs = new ConcurrentHashMap<>();
  private @Nullable ApplicationDataSources dataSources;
  private @Nullable CallContexts calls;
  private @Nullable HandlerInstances declaredHandlers;
  private @Nullable ContainerNode node;
  private @Nullable Telemetry telemetry;
  private List<SupervisedBean> configured = List.of();
  private List<String> serverResources = List.of();
  private @Nullable ClassLoader application;
  private Set<String> supervisorNames = Set.of();

  public SupervisedRuntime(ContainerAdapter adapter) {
    this.adapter = adapter;
    this.deployment = new Deployment(adapter);
    this.userPoints = new UserPoints(adapter.securesAllBeans());
  }

  Deployment deployment() {
    return deployment;
  }

  ApplicationContexts contexts() {
    return contexts;
  }

  CreationContext frames() {
    return frames;
  }

  UserPoints userPoints() {
    return userPoints;
  }

  CallContexts calls() {
    return requireNonNull(calls);
  }

  ChildPoints childPoints() {
    return childPoints;
  }

  /** Registers an enabled bean that is supervised, or an alternative that may replace such a bean. */
  public void see(Bean<?> bean, AnnotatedType<?> type) {
    deployment.see(type);
    deployment.enabled(bean, type);
  }

  /** Registers any other enabled bean, which matters if it is a value adapter or has units of work. */
  public void see(Bean<?> bean) {
    userPoints.see(bean);
    deployment.valueAdapters().see(bean, null);
    deployment.units().see(bean.getBeanClass());
    deployment.code().see(bean.getBeanClass());
    deployment.libraries().see(bean.getBeanClass(), bean);
  }

  /** Registers an injection point for validation. */
  public void see(InjectionPoint point) {
    childPoints.see(point);
    supervisorPoints.see(point);
    userPoints.see(point);
    deployment.code().see(point);
    events.see(point);
    durableEvents.see(point);
  }

  public DurableEvents durableEvents() {
    return durableEvents;
  }

  /** As {@link DurableEvents#subscribe} and {@link ClusterObservers#subscribe}. */
  public boolean subscribe(
      ObserverMethod<?> observer, Class<? extends Annotation> scope, boolean usesMetadata) {
    return durableEvents.subscribe(observer, scope, usesMetadata, observerProblems::add)
        || ClusterObservers.subscribe(observer, usesMetadata, events, observerProblems::add);
  }

  /** Sends an event with the qualifier {@code ClusterWide} to the cluster, unless the supervisor has fired it. */
  public void forward(Object event, EventMetadata metadata, boolean async) {
    if (ClusterObservers.hasKind(metadata.getQualifiers())) {
      return;
    } else if (async) {
      ApplicationEvents.refuseAsync(event);
    }
    events.forward(event, metadata);
  }

  /**
   * Reads the configuration and creates the node.
   *
   * @param errors receives at most one exception, which lists all problems
   */
  public void configure(
      BeanManager container, ClassLoader loader, Consumer<DefinitionException> errors) {
    ApplicationDataSources sources = new ApplicationDataSources(container, contexts);
    dataSources = sources;
    Settings settings = Settings.of(loader);
    ConfigReader config = new ConfigReader(settings, sources, new ServerExecutors(contexts));
    Configuration configuration = adapter.runsTests() ? config.testNode() : config.node();
    List<Class<?>> handlers = deployment.libraries().handlers();
    calls = new CallContexts(
        config.context(),
        container,
        deployment.libraries(),
        userPoints,
        contexts,
        () -> supervisor().currentActivation().isPresent());
    Consumer<SupervisedBean> stubbed = bean -> beans.put(bean.type(), bean);
    List<String> adapterProblems = deployment.valueAdapters().define(container);
    boolean runsTests = adapter.runsTests() || settings.isMasked("supervised.store.type");
    JtaContainer transactions =
        new JtaContainer(container, deployment.libraries(), contexts, runsTests);
    configured = deployment.configured(
        config, loader, container, frames, contexts, calls, transactions, stubbed);
    configured.forEach(stubbed);
    List<SupervisedBean> all = deployment.withBuiltIn(configured, config);
    boolean testWithoutDatabase = settings.isMasked("supervised.store.data-source");
    if (!all.isEmpty() && !runsTests) {
      configuration = config.withDefaultStore(configuration);
      config.checkDiscoveryInPod();
    }
    List<String> problems = new ArrayList<>(LibraryCopies.problems(loader));
    problems.addAll(deployment.problems());
    problems.addAll(adapterProblems);
    problems.addAll(resolveHandlers(container, config));
    config.checkUnknownKeys();
    configuration = config.withSettings(configuration);
    problems.addAll(calls.define(configured, handlers));
    configuration = configuration.with(configuration
        .calls()
        .withAdapters(deployment.valueAdapters().definitions())
        .withHandlers(handlers));
    problems.addAll(childPoints.problems(configured));
    problems.addAll(childPoints.checkUnnamed(configured, container));
    problems.addAll(supervisorPoints.problems(configuration.supervisors().keySet()));
    problems.addAll(observerProblems);
    problems.addAll(config.problems());
    List<String> transactional = configured.stream()
        .filter(SupervisedBean::hasTransactionalState)
        .map(bean -> bean.type().getName())
        .toList();
    problems.addAll(
        deployment.units().problems(configuration.ownership().available(), transactional));
    Optional<String> store = config.storeDataSource();
    if (store.isPresent()) {
      PersistenceUnits.warnOfSeparateStore(loader, store.get(), transactional);
    } else if (!testWithoutDatabase) { // there, transactional state is replicated like any other
      transactional.forEach(bean -> problems.add(ExtensionLog.LOG.noDatabaseStore(bean)));
    }
    if (!problems.isEmpty()) {
      errors.accept(
          ExtensionLog.LOG.problems(problems.size(), "\n  " + String.join("\n  ", problems)));
    } else if (configured.isEmpty()) {
      ExtensionLog.LOG.noBeans();
    } else {
      deployment.warn(configured, configuration.calls().allowed(), loader);
    }
    serverResources = config.serverResources();
    application = loader;
    supervisorNames = configuration.supervisors().keySet();
    createNode(configuration, all, container, loader);
    supervisor().useTransactionsOf(transactions);
    supervisor()
        .catalogs()
        .findWith(
            () -> deployment.libraries().instancesOf(WorkCatalog.class, container),
            () -> deployment.libraries().instancesOf(LockCatalog.class, container));
  }

  private List<String> resolveHandlers(BeanManager container, ConfigReader config) {
    HandlerBeans declared = deployment.libraries().declared();
    Map<String, Optional<String>> settings = new HashMap<>();
    List<String> problems = declared.resolve(
        container, deployment::isSupervised, key -> settings.computeIfAbsent(key, config::value));
    declaredHandlers =
        new HandlerInstances(declared.chosen(), Map.copyOf(settings), container, adapter, contexts);
    List<Class<?>> types = declared.chosen().values().stream()
        .<Class<?>>map(HandlerBeans.Chosen::type)
        .distinct()
        .toList();
    return Stream.concat(problems.stream(), deployment.code().inspectHandlers(types).stream())
        .toList();
  }

  private void createNode(
      Configuration configuration,
      List<SupervisedBean> all,
      BeanManager container,
      ClassLoader loader) {
    telemetry = new Telemetry(container);
    node = new ContainerNode(
        requireNonNull(calls).addTo(telemetry.traced(configuration)),
        telemetry.observed(all),
        events.subscriptions(container, contexts, durableEvents.observers(container, contexts)),
        container,
        adapter,
        contexts,
        telemetry.listener(),
        loader);
  }

  /** The beans that have children. */
  public List<SupervisedBean> beans() {
    return configured;
  }

  public Handlers handlers() {
    return requireNonNull(declaredHandlers);
  }

  List<Class<?>> handlerClasses() {
    return requireNonNull(declaredHandlers).beanClasses();
  }

  Set<String> supervisorNames() {
    return supervisorNames;
  }

  /** Called on a thread of the application, before its own startup observers. */
  public void initializing() {
    contexts.capture();
    requireNonNull(dataSources).lookUpInAdvance(serverResources);
  }

  /** Called on a thread of the application that needs the node before the server has started all modules. */
  void neededEarly() {
    contexts.prepareModules();
    contexts.joinStart(requireNonNull(application));
  }

  /** Called on a thread of the application, once its beans can be used. */
  public void initialized() {
    dependencies.declare(requireNonNull(application), serverResources, this::stop);
    requireNonNull(calls).start();
    deployment.valueAdapters().start();
    if (telemetry != null) {
      telemetry.begin(supervisor());
    }
  }

  /** Until {@link #start}, the first use of the supervisor starts the node. */
  public void startWhenNeeded() {
    startWhenNeeded(Runnable::run);
  }

  /** As {@link ClusterSupervisor#startWhenNeeded(Executor)}. */
  void startWhenNeeded(Executor starter) {
    node().startWhenNeeded(starter);
  }

  public void start() {
    try {
      contexts.prepareModules();
      node().start();
    } catch (RuntimeException | Error failed) {
      dependencies
          .release(); // a server does not always stop an application that has failed to start
      contexts.release();
      throw failed;
    } finally {
      contexts.leaveStart();
    }
  }

  /** Also called when the deployment failed before there was a node. */
  public synchronized void stop() {
    if (telemetry != null) {
      telemetry.end();
    }
    if (node != null) {
      node.stop();
    }
    if (dataSources != null) {
      dataSources.release();
    }
    contexts.release();
    dependencies.release();
  }

  public ClusterSupervisor supervisor() {
    return node().supervisor();
  }

  private ContainerNode node() {
    return requireNonNull(node, "the container has not finished discovery");
  }

  public Optional<String> callerName() {
    return calls().currentName();
  }

  public Set<String> callerRoles() {
    return requireNonNull(calls).currentRoles();
  }

  public CallerIdentity callerIdentity() {
    return requireNonNull(calls).identity();
  }

  void handshake(Principal user, Predicate<String> hasRole) {
    requireNonNull(calls).rememberHandshake(user, hasRole);
  }

  public ChildContext childContext() {
    ChildContext child = frames.child();
    if (child == null) {
      throw ExtensionLog.LOG.noChild();
    }
    return child;
  }

  /** The one stub of a bean for this container. */
  public <T> T stub(Class<T> type) {
    return type.cast(stubs.computeIfAbsent(
        type,
        none -> StubClass.of(type)
            .create(new BeanStub(
                requireNonNull(beans.get(type), "not configured"), this::supervisor))));
  }
}
