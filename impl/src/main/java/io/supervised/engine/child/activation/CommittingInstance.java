package io.supervised.engine.child.activation;

import io.supervised.StopReason;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CallCommit;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.commit.CallReceipt;
import io.supervised.engine.child.commit.CommitParticipant;
import io.supervised.engine.child.commit.Creation;
import io.supervised.engine.child.commit.HeldEvents;
import io.supervised.engine.child.commit.ReceiptRecorder;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.commit.TaskMark;
import io.supervised.engine.child.delivery.DeliveryContext;
import io.supervised.engine.child.entity.CreatingMethods;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.state.WriteOutcome;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Runs each call of the instance in a {@link CallCommit}, for which this class acts on the activation. Thread-safe. */
final class CommittingInstance implements DeliveryContext {
  private final LiveChild child;
  private final ChildHost host;
  private final CallModes modes;
  private final Creation creation;
  private final HeldEvents events = new HeldEvents(this);
  final CurrentInstance current = new CurrentInstance();
  private volatile boolean initializing = true;
  private volatile boolean endingReported;

  CommittingInstance(LiveChild child, ChildHost host, CallModes modes, Creation creation) {
    this.child = child;
    this.host = host;
    this.modes = modes;
    this.creation = creation;
  }

  CallModes modes() {
    return modes;
  }

  void wrap(Instance created) {
    current.set(created);
    initializing = false;
  }

  @Override
  public boolean isInitializing() {
    return initializing;
  }

  @Override
  public @Nullable Object deliver(
      Delivery work, Method method, @Nullable Object[] arguments, CallReceipt receipt)
      throws IllegalAccessException, InvocationTargetException {
    return host.filters().invoke(new Invocation(child, work, method, arguments).with(receipt));
  }

  /** Runs and commits a call that has passed all filters. */
  @Nullable
  Object commit(Invocation call) throws IllegalAccessException, InvocationTargetException {
    if (modes.isPipelined()) {
      host.chains().gateOutput(this::awaitOutput);
    }
    if (creation.isPending() && !CreatingMethods.existIn(child.bean().type())) {
      createImplicitly();
    }
    Method method = call.method();
    CallMode mode = call.mode();
    ReceiptRecorder receipt =
        call.receipt() == null ? null : new ReceiptRecorder(call.receipt(), method);
    List<CommitParticipant> participants =
        host.participants().of(child, method, mode, call.participants());
    // A call with a receipt has another mode than its method.
    boolean readOnly = receipt == null ? mode.readOnly() : modes.of(method).readOnly();
    return new CallCommit(
            this,
            mode,
            receipt,
            participants,
            readOnly ? call.delivery()::reportChangeOfOthers : null)
        .run(() -> child.calls().limitStage(method, mode, invokeWithinLimit(call)));
  }

  private @Nullable Object invokeWithinLimit(Invocation call)
      throws IllegalAccessException, InvocationTargetException {
    Method method = call.method();
    Duration limit = child.bean().timeLimits().of(method);
    if (limit == null
        || (call.delivery().background() == null && call.delivery().hasCaller())) {
      return invokeMethod(call);
    }
    return new LimitedRun(child, host.threads(), call.mode(), method.getName() + "()", limit)
        .invoke(() -> invokeMethod(call));
  }

  /** A handler or timer that returns with the node's interrupt still pending has not dealt with it, and may have left its work undone. */
  private @Nullable Object invokeMethod(Invocation call)
      throws IllegalAccessException, InvocationTargetException {
    Object result = current.invoke(call.method(), call.arguments());
    if (call.delivery().background() != null
        && Thread.currentThread().isInterrupted()
        && child.end().hasInterrupted()) {
      throw new InvocationTargetException(new InterruptedException());
    }
    return result;
  }

  /** The entity was started for a unit of work, and any call creates it. */
  private void createImplicitly() {
    if (isLocked()) {
      creation.promise();
    } else {
      creation.commit();
    }
  }

  /** Runs and commits a task that the child has scheduled. */
  void run(Runnable task) {
    CallMode mode = CallMode.ofTask(child.bean().type());
    awaitOutput();
    try {
      new CallCommit(this, mode, null, host.participants().of(child, null, mode, List.of()), null)
          .run(() -> {
            Duration limit = child.bean().timeLimits().tasks();
            if (limit == null) {
              current.instance().run(task);
            } else {
              new LimitedRun(child, host.threads(), mode, "a scheduled task", limit)
                  .run(() -> current.instance().run(task));
            }
            return null;
          });
    } catch (ReflectiveOperationException impossible) {
      throw new LinkageError("a task is not invoked by reflection", impossible);
    }
  }

  @Override
  public String childName() {
    return child.plan().name();
  }

  @Override
  public @Nullable StateKeeper keeper() {
    return child.keeper();
  }

  @Override
  public StateKeeper requireKeeper() {
    return child.requireKeeper();
  }

  @Override
  public void written(Ledger saved, WriteOutcome outcome) {
    child.weigh();
    child.usedLedger().ifPresent(ledger -> ledger.scheduler().written(saved, outcome));
    for (ActivationPart part : child.parts()) {
      part.written(saved, outcome);
    }
  }

  @Override
  public void terminateIfFinished() {
    if (child.replicatedLedger().isFinished()) {
      Waits.join(requestTermination()); // the scheduler repeats a failure
    } else if (child.replicatedLedger().terminating() && child.bean().entity().isPresent()) {
      Waits.join(host.listener().ending(child)); // a lookup repeats a failure
    }
  }

  @Override
  public CompletionStage<Boolean> requestTermination() {
    return host.listener().terminate(child);
  }

  @Override
  public void reportEnding() {
    if (!endingReported && child.bean().entity().isPresent()) {
      endingReported = true;
      var _ = host.listener().ending(child).thenAccept(known -> endingReported = known);
    }
  }

  @Override
  public Creation creation() {
    return creation;
  }

  @Override
  public boolean hasConcurrentWriters() {
    return hasBackgroundWork() || modes.hasConcurrentWriters();
  }

  @Override
  public boolean isStateless() {
    return child.bean().state().isEmpty();
  }

  @Override
  public Ending ending() {
    return child.end();
  }

  @Override
  public HeldEvents events() {
    return events;
  }

  @Override
  public TaskMark markTasks() {
    return child.timers().mark(current.instance().target());
  }

  @Override
  public void runInTurn(Runnable task) {
    child.timers().runInTurn(task);
  }

  @Override
  public boolean hasBackgroundWork() {
    return host.workLoop(child.bean()).isPresent() || child.calls().hasStagesOutsideTurn();
  }

  @Override
  public boolean isInstanceShared() {
    return hasBackgroundWork()
        || !child.resources().isEmpty()
        || !modes.methods(CallMode::concurrent).isEmpty();
  }

  @Override
  public RuntimeException outcomeUnknown(String why) {
    return unconfirmed(ChildLog.LOG.notReplicated(childName(), child.node(), why));
  }

  @Override
  public RuntimeException unconfirmed(RuntimeException unknown) {
    host.deliveries().markUnconfirmed(unknown);
    return unknown;
  }

  @Override
  public void reload() {
    child.endForReload();
  }

  @Override
  public void replaceInstance(Initializer initializer) throws Exception {
    child.timers().cancelTasks();
    child.end().discard(StopReason.RESTART, current::destroy);
    initializing = true;
    try {
      current.set(child.bean().factory().create(child));
      initializer.restore(current.instance());
    } finally {
      initializing = false;
    }
  }

  @Override
  public Turn turn() {
    return child.calls();
  }

  @Override
  public void awaitOutput() {
    StateKeeper keeper = child.keeper();
    if (keeper != null && keeper.rules().replicatesEachCall() && modes.isPipelined()) {
      keeper.replication().awaitEarlierWrites();
    }
  }

  @Override
  public boolean awaitsStage() {
    return child.calls().hasStagesOutsideTurn() && host.workLoop(child.bean()).isEmpty();
  }

  @Override
  public boolean isStalled() {
    return child.life().isStalled();
  }

  @Override
  public void checkAcceptsEvents() {
    child.life().checkAcceptsEvents();
  }
}
