package io.supervised.engine;

import io.supervised.Child;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.engine.node.Node;
import io.supervised.spi.LibraryNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Gives a library the node that a slot currently holds. Thread-safe. */
record SlotLibraryNode(NodeSlot slot) implements LibraryNode {

  /** A child may run before the start of its node has ended, and must not wait for that. */
  private Node node() {
    return slot.current()
        .filter(running -> running.currentActivation().isPresent())
        .orElseGet(() -> slot.nodeFor("The request", Optional.empty()));
  }

  @Override
  public List<String> callContext(String child) {
    return slot.propagation.capture(child, false);
  }

  @Override
  public List<String> contextOfMessageTo(Child<?> receiver) {
    String name =
        receiver instanceof ChildReference<?> reference ? reference.fullName() : receiver.name();
    return node().host().deliveries().contextOfMessageTo(receiver, callContext(name));
  }

  @Override
  public int formatLevel() {
    return node().formatLevel();
  }

  @Override
  public Optional<Instant> lastRestore() {
    return node().segments().pause().lastRestore();
  }

  @Override
  public Optional<String> unitOfWork() {
    return Optional.ofNullable(UnitScope.current()).map(unit -> unit.id().unit().toString());
  }

  @Override
  public Duration callDeadline() {
    return slot.deadline;
  }

  @Override
  public int maxStateSize() {
    return slot.maxStateSize;
  }

  @Override
  public Optional<Duration> expireAfter(Class<?> entity) {
    Optional<EntityType> type = Optional.of(slot.entityType(entity));
    return slot.beans.stream()
        .filter(bean -> bean.entity().equals(type))
        .findAny()
        .flatMap(bean -> bean.policy().onDemand())
        .flatMap(OnDemand::deletionAfter);
  }

  @Override
  public Executor callbacks() {
    return task -> slot.current()
        .ifPresentOrElse(
            running -> running.callbacks().execute(task),
            () -> Thread.ofVirtual().inheritInheritableThreadLocals(false).start(task));
  }

  @Override
  public void beforeRequest(String what) {
    BlockingGuard.check(what);
    if (Thread.currentThread().isInterrupted()) {
      throw CallLog.LOG.interruptedRequest(what);
    }
    AccessGuard.check(() -> what);
    slot.current().ifPresent(running -> running.host().chains().awaitOutputGate());
  }

  @Override
  public Runnable recordEffect() {
    return OutsideEffects.beginRequest();
  }
}
