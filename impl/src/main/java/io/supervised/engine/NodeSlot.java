package io.supervised.engine;

import static java.util.Objects.requireNonNullElseGet;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.ChangingResult;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.call.ContextPropagation;
import io.supervised.engine.call.ContextPropagation.Access;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.delivery.EndedEntity;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.feature.outbox.OutboxContainer;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.segment.directory.SupervisorScope;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds the running node that all supervisors of an application share. Thread-safe. */
final class NodeSlot implements ChildReference.RouterProvider {

  private final Map<Class<?>, StubClass<?>> stubs = new ConcurrentHashMap<>();
  final List<SupervisedBean> beans;
  final ContextPropagation propagation;
  final StartupCalls startupCalls = new StartupCalls();
  final Duration deadline;
  final int maxStateSize;
  volatile OutboxContainer container = OutboxContainer.NONE;

  /** Set by {@link FaultInjection#repeatUnits}. */
  volatile boolean repeatsUnits;

  private final boolean queriesBlock;
  private volatile @Nullable Node node;
  private volatile @Nullable FeatureWiring features;
  private volatile @Nullable PendingStart pending;
  private volatile @Nullable Throwable startFailure;
  private volatile boolean stopped;
  private volatile @Nullable Runnable start;
  private volatile Consumer<Node> beforeJoin = connected -> {};

  NodeSlot(List<SupervisedBean> beans, Configuration configuration) {
    ClusterOptions cluster = configuration.cluster();
    this.deadline = configuration.calls().deadline();
    this.maxStateSize =
        Math.min(configuration.supervision().maxState(), configuration.calls().maxBytes());
    this.queriesBlock = cluster.distributed()
        || cluster
            .store()
            .filter(store -> store.isShared() && store.policy().refuses())
            .isPresent();
    this.beans = beans;
    this.propagation = configuration.calls().propagation();
  }

  EntityType entityType(Class<?> type) {
    return EntityType.of(type, beans).orElseThrow(() -> EngineLog.LOG.noEntityType(type.getName()));
  }

  /** Refuses an explicit start that would take the name of an entity, or create an entity without an id. */
  void checkEntityName(ChildSpec<?> spec) {
    for (SupervisedBean bean : beans) {
      if ((bean.type() == spec.type()
              || (spec.type().isInterface() && spec.type().isAssignableFrom(bean.type())))
          && !EntityType.permits(beans, bean, spec.name())) {
        throw EngineLog.LOG.entityName(spec.name(), bean.name());
      }
    }
  }

  /**
   * Throws if the user of this thread may not use a child in this way. The code of the child itself needs no role.
   *
   * @param bean gives the name of the child's bean, or nothing if there is no such child
   */
  void checkAccess(Access access, String fullName, Supplier<Optional<String>> bean) {
    propagation.checkAccess(access, () -> isRunning(fullName) ? Optional.empty() : bean.get());
  }

  private boolean isRunning(String fullName) {
    return current().filter(running -> running.isCurrentChild(fullName)).isPresent();
  }

  /** Sets the node that is starting, or null after it has stopped. */
  void set(@Nullable Node running) {
    if (running != null) {
      beforeJoin.accept(running);
    } else {
      features = null;
    }
    stopped = running == null && (stopped || node != null);
    node = running;
    start = null;
  }

  /** To be called before their node is {@linkplain #set set}. */
  void setFeatures(FeatureWiring installed) {
    features = installed;
  }

  /** Empty once the node has stopped. */
  Optional<FeatureWiring> currentFeatures() {
    return Optional.ofNullable(features);
  }

  /** For a caller that has just obtained the node. Throws {@link NotExecutedException} if it has stopped since. */
  FeatureWiring features() {
    return currentFeatures().orElseThrow(() -> EngineLog.LOG.commandWithoutNode("The operation"));
  }

  /** Lets a test prepare each node before it joins. */
  void beforeJoin(Consumer<Node> preparation) {
    beforeJoin = preparation;
  }

  /** Sets the action that starts the node on first use. */
  void startLazilyWith(Runnable whenNeeded) {
    start = whenNeeded;
  }

  /** This thread will start the node. Until {@link #startEnded}, the calls and operations of other threads wait. */
  void expectStart() {
    if (pending == null) {
      pending = PendingStart.expected();
    }
    start = null;
  }

  void startBegun() {
    pending = requireNonNullElseGet(pending, PendingStart::expected).begunHere();
    startFailure = null;
  }

  void startFailed(Throwable cause) {
    startFailure = cause;
    start = null;
  }

  void startEnded() {
    PendingStart over = pending;
    pending = null;
    if (over != null) {
      over.ended().countDown();
    }
  }

  Optional<Throwable> startFailure() {
    return Optional.ofNullable(startFailure);
  }

  /** Returns the current node without starting it. */
  Optional<Node> current() {
    return Optional.ofNullable(node);
  }

  /** Returns the node, and first starts it if its start was deferred. */
  Optional<Node> node() {
    Runnable starting = start;
    if (starting != null) {
      starting.run();
    }
    return current();
  }

  /**
   * Returns the node for an operation, after waiting for its start.
   *
   * @param operation describes it, as the subject of a sentence
   * @throws io.supervised.NotExecutedException if the node is not running
   */
  Node nodeFor(String operation, Optional<Duration> within) {
    awaitStart(operation, within.orElse(deadline));
    Node running = node()
        .orElseThrow(() -> startFailure()
            .map(cause -> notStarted(operation, cause))
            .orElseGet(() -> EngineLog.LOG.commandWithoutNode(operation)));
    awaitRestore(running);
    return running;
  }

  /** The start of the node itself must end, so that its admin endpoint accepts a restore. */
  private void awaitRestore(Node running) {
    if (pending == null) {
      startupCalls.awaitRestore(running.segments().pause(), () -> node == running);
    }
  }

  /** Refuses a query of the registry on an event loop, if it may wait for a database or another node. */
  void checkQuery(String method) {
    if (queriesBlock) {
      BlockingGuard.check(method);
    }
  }

  private void awaitStart(String operation, Duration limit) {
    PendingStart awaited = pending;
    if (awaited != null
        && awaited.starter() != Thread.currentThread()
        && (awaited.begun() || start == null) // otherwise this thread performs the deferred start
        && !awaited.await(limit)) {
      throw EngineLog.LOG.stillStarting(operation, limit);
    }
  }

  private static NotExecutedException notStarted(String operation, Throwable cause) {
    return EngineLog.LOG.startFailed(operation, String.valueOf(cause.getMessage()), cause);
  }

  /** The time that a call waits for the start counts towards its deadline. */
  @Override
  public CallRouter routerFor(
      String child, Class<?> type, @Nullable Method method, @Nullable Duration within) {
    CallRouter router =
        pending == null ? routerFor(child) : routerAfterStart(child, type, method, within);
    return EndedEntity.isRead(child, method)
        ? router.with(CallHeaders.NONE.existingOnly())
        : router;
  }

  private CallRouter routerAfterStart(
      String child, Class<?> type, @Nullable Method method, @Nullable Duration within) {
    long begun = System.nanoTime();
    List<Class<?>> types = beans.stream().<Class<?>>map(SupervisedBean::type).toList();
    awaitStart(
        describeCall(child),
        Optional.ofNullable(within)
            .or(() -> Optional.ofNullable(method)
                .flatMap(called -> CallRouter.declaredDeadline(types, type, called)))
            .orElse(deadline));
    long waited = System.nanoTime() - begun;
    return routerFor(child).after(waited);
  }

  @Override
  public CallRouter routerFor(String child) {
    return nodeForCall(child).calls(child);
  }

  @Override
  public ChangingResult.Source resultsOf(String child) {
    nodeForCall(child); // starts the node, or throws
    return features().watchFeature;
  }

  private Node nodeForCall(String child) {
    Node running = node()
        .orElseThrow(() -> startFailure()
            .map(cause -> notStarted(describeCall(child), cause))
            .orElseGet(() -> EngineLog.LOG.callWithoutNode(
                child, stopped ? EngineLog.LOG.alreadyStopped() : EngineLog.LOG.notStartedYet())));
    if (running.segments().pause().covers(child)) {
      awaitRestore(running);
    }
    return running;
  }

  private static String describeCall(String child) {
    return "The call to child '" + child + "'";
  }

  /** A child by its full name. */
  <T> Child<T> child(
      Class<T> type, SupervisorScope scope, String fullName, Optional<Duration> deadline) {
    Child<T> child = new ChildReference<>(stub(type), fullName, scope.local(fullName), this);
    return deadline.map(child::within).orElse(child);
  }

  @SuppressWarnings("unchecked") // created for that type
  private <T> StubClass<T> stub(Class<T> type) {
    return (StubClass<T>) stubs.computeIfAbsent(type, StubClass::of);
  }
}
