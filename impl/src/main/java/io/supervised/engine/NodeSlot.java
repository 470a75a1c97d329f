package io.supervised.engine;

import io.supervised.Child;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.directory.SupervisorScope;
import io.supervised.engine.log.EngineLog;
import io.supervised.engine.node.Node;
import io.supervised.engine.stub.StubClass;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A place for the node that all supervisors of an application share, which it takes while it runs. Thread-safe. */
final class NodeSlot implements ChildReference.Calls {

  private final Map<Class<?>, StubClass<?>> stubs = new ConcurrentHashMap<>();
  private volatile @Nullable Node node;
  private volatile @Nullable Runnable start;
  private volatile Consumer<Node> beforeJoin = connected -> {};

  /** Takes a node that has begun to start, or none after its end. */
  void set(@Nullable Node running) {
    if (running != null) {
      beforeJoin.accept(running);
    }
    node = running;
    start = null;
  }

  /** Lets a test prepare each node before it joins. */
  void beforeJoin(Consumer<Node> preparation) {
    beforeJoin = preparation;
  }

  /** What starts the node once somebody asks for it. */
  void startBy(Runnable whenNeeded) {
    start = whenNeeded;
  }

  /** The node as it is. */
  Optional<Node> present() {
    return Optional.ofNullable(node);
  }

  /** The node for somebody who needs it. */
  Optional<Node> node() {
    Runnable starting = start;
    if (starting != null) {
      starting.run();
    }
    return present();
  }

  @Override
  public CallRouter to(String child) {
    return node().orElseThrow(() -> EngineLog.LOG.callWithoutNode(child)).calls(child);
  }

  /** A child by its full name. */
  <T> Child<T> child(
      Class<T> type, SupervisorScope scope, String full, Optional<Duration> deadline) {
    Child<T> child = new ChildReference<>(stub(type), full, scope.local(full), this);
    return deadline.map(child::within).orElse(child);
  }

  @SuppressWarnings("unchecked") // made for that type
  private <T> StubClass<T> stub(Class<T> type) {
    return (StubClass<T>) stubs.computeIfAbsent(type, StubClass::of);
  }
}
