package io.supervised.engine.segment.passivation;

import io.supervised.ChildSpec;
import io.supervised.OverloadedException;
import io.supervised.StartResult;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.entity.CreatingMethods;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.directory.ChildSpecConverter;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Starts an absent child when it is called, if its bean allows that. The holder of the name starts it, because calls go there first anyway: so the start is transparent to callers
 * and happens once. Thread-safe.
 */
public final class OnDemandChildren {

  private final List<SupervisedBean> beans;
  private final ChildOperations operations;
  private final ChildHost host;
  private final SegmentHost segments;
  private final LegacyPassivation legacy;
  private final UnaryOperator<String> localName;
  private final Executor blockingExecutor;
  private final Consumer<String> waitingCalls;
  private final UnusedChildren unusedChildren;
  private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
  private final Set<String> loading = ConcurrentHashMap.newKeySet();

  /**
   * Creates the instance for the beans of a node.
   *
   * @param localName maps a child's name to the one that users of its supervisor use
   * @param blockingExecutor runs tasks that may block
   * @param waitingCalls retries the calls that wait for the start of a child
   */
  public OnDemandChildren(
      List<SupervisedBean> beans,
      ChildOperations operations,
      ChildHost host,
      SegmentHost segments,
      ChildRegistry registry,
      Codec states,
      UnaryOperator<String> localName,
      Executor blockingExecutor,
      Consumer<String> waitingCalls) {
    this.waitingCalls = waitingCalls;
    this.beans = beans;
    this.operations = operations;
    this.host = host;
    this.segments = segments;
    this.legacy = new LegacyPassivation(
        registry, beans, child -> candidates(child, any -> true).stream(), operations, states);
    this.localName = localName;
    this.blockingExecutor = blockingExecutor;
    this.unusedChildren = new UnusedChildren(beans, host, segments, inFlight, blockingExecutor);
  }

  /**
   * Starts a child on demand without blocking; returns whether it is starting or already was.
   *
   * @param called whether a bean of that class has the called method
   * @param inUnit whether the call has joined a unit of work, with which a new entity must commit
   */
  public boolean begin(String child, Predicate<Class<?>> called, boolean inUnit) {
    SegmentSupervisor open = segments.openFor(child).orElse(null);
    if (open != null && open.evicted().isUnresolved(child)) {
      lookUp(child, called, inUnit);
      return true;
    } else if (passivatedSpec(child).isPresent()) {
      if (!refusesToWake(child) && mayTry(child)) {
        var _ = segments
            .change(child, segment -> segment.wake(child, !inUnit)) // a unit may only look it up
            .thenRun(() -> inFlight.remove(child));
      }
      return true;
    }
    List<SupervisedBean> fitting = candidates(child, called);
    if (fitting.size() == 1 && mayTry(child)) {
      if (segments.isOpenHomeOf(child)) {
        startHere(child, fitting.get(0), inUnit);
      } else {
        blockingExecutor.execute(() -> start(child, fitting.get(0), inUnit));
      }
    }
    return fitting.size() == 1 || segments.mayActivate(child); // another call may have activated it
  }

  /** Loads a name that may be evicted, and continues without waiting for the caller's retry. */
  private void lookUp(String child, Predicate<Class<?>> called, boolean inUnit) {
    if (loading.add(child)) {
      var _ = segments
          .load(child)
          .thenRun(() -> beginLoaded(child, called, inUnit))
          .whenComplete((done, failure) -> loading.remove(child));
    }
  }

  private void beginLoaded(String child, Predicate<Class<?>> called, boolean inUnit) {
    if (segments.lacks(child)
        && !(passivatedBean(child).map(bean -> called.test(bean.type())).orElse(true)
            && begin(child, called, inUnit))) {
      blockingExecutor.execute(() -> waitingCalls.accept(child));
    }
  }

  /** A node at its memory limit still activates an existing child if it can passivate others for it. */
  private boolean refusesToWake(String child) {
    Optional<Problem> shortage = segments
        .memoryProblem()
        .filter(any -> !host.room().admits(true) && !unusedChildren.isPassivating());
    shortage.ifPresent(problem -> passivatedBean(child)
        .ifPresent(
            bean -> refuseForMemory(child, bean, new OverloadedException(problem.message()))));
    return shortage.isPresent();
  }

  /** It counts as an outage, so that a message or a step that needs the child uses up no attempt. */
  private void refuseForMemory(String child, SupervisedBean bean, Throwable refusal) {
    host.problems().startFailed(child, bean, FailureReason.OUTAGE.attachTo(refusal));
  }

  private boolean mayTry(String child) {
    return !host.isStoreRefusing() && !host.problems().hasJustFailed(child) && inFlight.add(child);
  }

  private Optional<StoredSpec> passivatedSpec(String child) {
    return segments.entry(child).filter(ChildEntry::isPassivated).flatMap(ChildEntry::storedSpec);
  }

  /** The bean of a passivated child of this node's segments. */
  public Optional<SupervisedBean> passivatedBean(String child) {
    return passivatedSpec(child).flatMap(this::bean);
  }

  private Optional<SupervisedBean> bean(StoredSpec spec) {
    return beans.stream()
        .filter(bean -> BeanNames.all(bean).contains(spec.bean()))
        .findFirst();
  }

  private List<SupervisedBean> candidates(String child, Predicate<Class<?>> called) {
    String name = localName.apply(child);
    List<SupervisedBean> found = new ArrayList<>(1);
    for (SupervisedBean bean : beans) {
      if (bean.startsOnDemand(name)
          && (bean.entity().isPresent() || EntityType.permits(beans, bean, name))
          && called.test(bean.type())) {
        found.add(bean);
      }
    }
    return found;
  }

  /** False while an activation could not be stored, or would have to wait for the end of a restore. */
  boolean mayWake() {
    return !host.isStoreRefusing() && !segments.pause().isInEffect();
  }

  public LegacyPassivation legacy() {
    return legacy;
  }

  /** The beans that a passivated child may have; several only if the level 1 release has passivated it. */
  Stream<SupervisedBean> beansOf(String child, ChildEntry entry) {
    return entry.isLegacyPassivation()
        ? candidates(child, any -> true).stream()
        : entry.storedSpec().flatMap(this::bean).stream();
  }

  /** The holder decides at once. Waiting calls repeat a start that it cannot settle. */
  private void startHere(String child, SupervisedBean bean, boolean inUnit) {
    StartOrder order = new StartOrder(
        child, newStartId(bean, inUnit), ChildSpecConverter.declared(bean).encoded());
    var _ = segments.start(order).thenAccept(reply -> {
      if (reply.kind() == Kind.CONFLICT || reply.kind() == Kind.OVERLOADED) {
        blockingExecutor.execute(() -> start(child, bean, inUnit)); // which reports the reason
      } else {
        inFlight.remove(child);
      }
    });
  }

  /** Asks the registrar, for a name that was placed elsewhere or whose holder lacks the bean. */
  private void start(String child, SupervisedBean bean, boolean inUnit) {
    try {
      var _ = operations
          .startInCurrentSegment(
              ChildSpec.of(bean.type()).named(child).build(), newStartId(bean, inUnit))
          .whenComplete((result, failure) -> {
            if (failure != null) {
              OperationLog.LOG.notStartedOnDemand(
                  child, String.valueOf(ChildOperations.reason(failure).getMessage()));
            } else if (result instanceof StartResult.Rejected rejected
                && rejected.why() instanceof OverloadedException) {
              refuseForMemory(child, bean, rejected.why());
            } else if (result instanceof StartResult.Rejected rejected
                && segments.entry(child).filter(ChildEntry::isLegacyPassivation).isPresent()) {
              host.problems().startFailed(child, bean, rejected.why());
            }
            inFlight.remove(child);
          });
    } catch (RuntimeException refused) {
      inFlight.remove(child);
      OperationLog.LOG.notStartedOnDemand(child, String.valueOf(refused.getMessage()));
    }
  }

  private static UUID newStartId(SupervisedBean bean, boolean inUnit) {
    return CreatingMethods.existIn(bean.type()) || (inUnit && bean.entity().isPresent())
        ? OperationIds.explicitCreation(OperationIds.next())
        : OperationIds.firstCall(OperationIds.next());
  }

  /** The part that ends unused children. It shares {@link #inFlight}, so that no child starts while it is ending. */
  public UnusedChildren unused() {
    return unusedChildren;
  }
}
