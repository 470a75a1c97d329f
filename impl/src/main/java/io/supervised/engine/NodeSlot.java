package io.supervised.engine;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.EngineLog;
import io.supervised.engine.node.Node;
import io.supervised.engine.segment.directory.SupervisorScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds the running node that all supervisors of an application share. Thread-safe. */
final class NodeSlot implements ChildReference.RouterProvider {

  private final Map<Class<?>, StubClass<?>> stubs = new ConcurrentHashMap<>();
  final List<SupervisedBean> beans;
  private volatile @Nullable Node node;
  private volatile boolean stopped;
  private volatile @Nullable Runnable start;
  private volatile Consumer<Node> beforeJoin = connected -> {};

  NodeSlot(List<SupervisedBean> beans) {
    this.beans = beans;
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

  /** Sets the node that is starting, or null after it has stopped. */
  void set(@Nullable Node running) {
    if (running != null) {
      beforeJoin.accept(running);
    }
    stopped = running == null && (stopped || node != null);
    node = running;
    start = null;
  }

  /** Lets a test prepare each node before it joins. */
  void beforeJoin(Consumer<Node> preparation) {
    beforeJoin = preparation;
  }

  /** Sets the action that starts the node on first use. */
  void startLazilyWith(Runnable whenNeeded) {
    start = whenNeeded;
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

  @Override
  public CallRouter routerFor(String child) {
    return node()
        .orElseThrow(() -> EngineLog.LOG.callWithoutNode(
            child, stopped ? EngineLog.LOG.alreadyStopped() : EngineLog.LOG.notStartedYet()))
        .calls(child);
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
