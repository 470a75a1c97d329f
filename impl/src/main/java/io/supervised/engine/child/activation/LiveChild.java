package io.supervised.engine.child.activation;

import static java.util.Objects.requireNonNull;

import io.supervised.Caller;
import io.supervised.Child;
import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Reminder;
import io.supervised.Scheduled;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.FailureLog;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.WorkEnd;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.commit.CallTransactions;
import io.supervised.engine.child.commit.Creation;
import io.supervised.engine.child.commit.HeldEvents;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.delivery.ChildLedger;
import io.supervised.engine.child.delivery.DeliveryContext;
import io.supervised.engine.child.entity.EntityActivation;
import io.supervised.engine.child.entity.EntityLife;
import io.supervised.engine.child.executor.ActivationRoom;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Mailbox;
import io.supervised.engine.child.timer.ChildTimers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One activation of a child, from its {@link ActivationStart} to its {@link ActivationEnd}. Thread-safe.
 */
public final class LiveChild implements EntityActivation, Movable {

  private final ChildHost host;
  private final ChildPlan plan;
  private final ClusterNode node;
  private final Token token;
  private final LogContext log;
  private final ChildCalls calls;
  private final Mailbox mailbox;
  private final ChildTimers timers;

  private final CommittingInstance committing;
  private final ActivationEnd end;
  private final EntityLife life;
  private final Runnable start;

  private final ActivationResources resources = new ActivationResources();
  private final ActivationRoom.Share share;
  private final long createdNanos = System.nanoTime();
  private volatile List<Object> arguments = List.of();
  private volatile @Nullable Instance instance;
  private volatile @Nullable StateKeeper keeper;
  private volatile @Nullable ChildLedger ledger;
  private volatile Map<ActivationPart.Factory<?>, ActivationPart> parts = Collections.emptyMap();
  private volatile boolean lastSnapshotTaken;
  private volatile @Nullable Thread destroying;

  LiveChild(ChildPlan plan, ClusterNode node, Token token, ChildHost host) {
    this.host = host;
    this.plan = plan;
    this.node = node;
    this.token = token;
    this.share = host.room().new Share();
    this.log = new LogContext(plan.name(), token, node);
    Creation creation = Creation.of(plan.existsByState());
    this.calls = new ChildCalls(this, host, log, creation);
    this.mailbox = calls.mailbox();
    this.timers = new ChildTimers(this, host.declaredTimers());
    this.committing = new CommittingInstance(this, host, host.modes(plan.bean().type()), creation);
    this.keeper = plan.bean()
        .state()
        .map(rules -> new StateKeeper(committing, rules, host.stateCodec(), plan.state()))
        .orElse(null);
    this.end = new ActivationEnd(this, host);
    this.life = new EntityLife(this, committing, host.deliveries(), host.threads());
    this.start = () -> new ActivationStart(this, host, log, keeper).begin();
  }

  @Override
  public String name() {
    return plan.localName();
  }

  @Override
  public String id() {
    return bean().entity().map(type -> type.idOf(name())).orElseGet(this::name);
  }

  @Override
  public String supervisor() {
    return plan.supervisor();
  }

  @Override
  public int index() {
    return plan.index();
  }

  @Override
  public List<Object> arguments() {
    return arguments;
  }

  @Override
  public ClusterNode node() {
    return node;
  }

  @Override
  public Token token() {
    return token;
  }

  @Override
  public Optional<Caller> caller() {
    return host.chains().caller(plan.name(), node);
  }

  @Override
  public boolean isActive() {
    if (end.isStartingOrActive() && !end.isStopVisible() && hasRunPermit()) {
      return !replicatedLedger().terminating();
    }
    end.noteNoticed();
    return false;
  }

  @Override
  public Optional<StopReason> stopReason() {
    StopReason reason = end.stopReason();
    if (reason != null) {
      end.noteNoticed();
    }
    // An entity that has deleted itself may restart only to make way for its successor.
    return (reason == null || reason == StopReason.RESTART)
            && replicatedLedger().terminating()
        ? Optional.of(StopReason.TERMINATION)
        : Optional.ofNullable(reason);
  }

  @Override
  public boolean isAboutToStop() {
    return end.stopReason() != null;
  }

  @Override
  public boolean isNodeLeaving() {
    return host.handoffReason() == StopReason.SHUTDOWN;
  }

  @Override
  public WorkEnd workEnd() {
    return end.workEnd();
  }

  @Override
  public void checkpoint() {
    if (host.chains().current().contains(plan.name())) {
      throw WorkLog.LOG.checkpointInCall(plan.name());
    }
    host.loopCheckpoints().take(this);
  }

  @Override
  public Scheduled schedule(Duration delay, Runnable task) {
    return timers.schedule(delay, task);
  }

  @Override
  public Scheduled scheduleEvery(Duration period, Runnable task) {
    return timers.scheduleEvery(period, task, committing.isInitializing());
  }

  @Override
  public Instant now() {
    return host.deliveries().clock().instant();
  }

  @Override
  public void remind(String name, Duration delay, Object message) {
    ledger().remindAfter(name, delay, false, message);
  }

  @Override
  public void remind(String name, Instant due, Object message) {
    ledger().remindAt(name, due, message);
  }

  @Override
  public void remindEvery(String name, Duration period, Object message) {
    ledger().remindAfter(name, period, true, message);
  }

  @Override
  public void remindEvery(String name, Instant first, Duration period, Object message) {
    ledger().remindFrom(name, first, period, message);
  }

  @Override
  public void remindByCron(String name, String expression, ZoneId zone, Object message) {
    ledger().remindByCron(name, expression, zone, message);
  }

  @Override
  public boolean cancelReminder(String name) {
    return ledger().cancelReminder(name);
  }

  @Override
  public List<Reminder> reminders() {
    return ledger().current().reminders();
  }

  @Override
  public void sendReliably(Child<?> receiver, Object message) {
    ledger().send(receiver, message);
  }

  /** Makes a durable event part of the child's next commit; the tags select its observers. */
  public void fireDurably(Object event, Set<String> tags) {
    ledger().fire(event, tags);
  }

  /**
   * Makes the child's own termination part of its next commit. Called by its code.
   *
   * @return false if it is to be terminated at once instead, as by another caller
   */
  public boolean terminateWithCommit() {
    return (CallTransactions.isInCallOf(committing) || currentLedger().backlog().outgoing() > 0)
        && ledger().terminate();
  }

  /**
   * Whether a call or its stage is in progress that does not wait for this thread, which may however be the one to
   * complete it.
   */
  public boolean hasCallOnOtherThread() {
    return calls.isBusyFor(0) && !host.chains().current().contains(plan.name());
  }

  /**
   * Makes the child's termination part of the commit of a call that this thread
   * {@linkplain #hasCallOnOtherThread continues}. Returns false if it is to be terminated at once instead.
   */
  public boolean terminateWithPendingCall() {
    return ledger().terminate();
  }

  /** Runs code for which the child waits, so that no operation in it waits for the child. */
  public <T extends @Nullable Object> T runAwaited(Callable<T> code) throws Exception {
    CallChains.Link before = host.chains().enter(host.chains().current(), plan.name());
    try {
      return code.call();
    } finally {
      host.chains().leave(before);
    }
  }

  @Override
  public boolean isTerminating() {
    return currentLedger().terminating();
  }

  @Override
  public Ledger currentLedger() {
    StateKeeper state = keeper;
    return state == null ? Ledger.EMPTY : state.ledger().get();
  }

  @Override
  public Ledger replicatedLedger() {
    ChildLedger used = ledger;
    return used == null ? Ledger.EMPTY : used.scheduler().replicated();
  }

  @Override
  public ChildPlan plan() {
    return plan;
  }

  @Override
  public SupervisedBean bean() {
    return plan.bean();
  }

  /** Whether the object is its instance. */
  boolean isInstance(Object candidate) {
    Instance running = instance;
    return running != null && running.is(candidate);
  }

  @Override
  public boolean isRunning() {
    return end.isRunning();
  }

  @Override
  public EntityLife life() {
    return life;
  }

  public ActivationResources resources() {
    return resources;
  }

  public ChildCalls calls() {
    return calls;
  }

  public Mailbox mailbox() {
    return mailbox;
  }

  public ChildTimers timers() {
    return timers;
  }

  @Override
  public boolean holdsResources() {
    return !resources.isEmpty() || end.hasForkedWork();
  }

  /** As {@link io.supervised.spi.ChildActivation#fork}. */
  public boolean fork(Consumer<Instance> work) {
    return end.fork(work, log);
  }

  /** The log of the node, which throttles repeated failures. */
  public FailureLog failureLog() {
    return host.failures();
  }

  public boolean isForkedWorkInterrupted() {
    return end.isForkedWorkInterrupted();
  }

  public HeldEvents heldEvents() {
    return committing.events();
  }

  @Override
  public ChildLedger ledger() {
    StateKeeper state = requireKeeper();
    synchronized (committing) {
      if (ledger == null) {
        ledger = new ChildLedger(this, committing, state, host.deliveries());
      }
      return ledger;
    }
  }

  @Override
  public Optional<ChildLedger> usedLedger() {
    return Optional.ofNullable(ledger);
  }

  /** Returns the part that a feature keeps for this activation, and creates it on first use. */
  @SuppressWarnings("unchecked") // that factory has created it
  public <P extends ActivationPart> P part(ActivationPart.Factory<P> factory) {
    if (!parts.containsKey(factory)) {
      synchronized (committing) {
        Map<ActivationPart.Factory<?>, ActivationPart> more = new HashMap<>(parts);
        more.computeIfAbsent(factory, none -> factory.create(this));
        parts = Map.copyOf(more);
      }
    }
    return (P) requireNonNull(parts.get(factory));
  }

  public Collection<ActivationPart> parts() {
    return parts.values();
  }

  /** The services with which its calls commit. */
  public DeliveryContext commitContext() {
    return committing;
  }

  CommittingInstance committing() {
    return committing;
  }

  /** The instance itself, whose methods run without filters and without a commit. */
  public Instance bareInstance() {
    return committing.current.instance();
  }

  public CallModes modes() {
    return committing.modes();
  }

  @Override
  public StateKeeper requireKeeper() {
    StateKeeper state = keeper;
    if (state == null) {
      state = new StateKeeper(
          committing, host.deliveries().statelessRules(), host.stateCodec(), plan.state());
      state.load();
      synchronized (committing) {
        state = Objects.requireNonNullElse(keeper, state);
        keeper = state;
        if (lastSnapshotTaken) {
          state.discard();
        }
      }
    }
    state.load();
    return state;
  }

  /** Accepts no further change of the record. */
  void closeRecord() {
    StateKeeper state;
    synchronized (committing) {
      lastSnapshotTaken = true;
      state = keeper;
    }
    if (state != null) {
      state.close();
    }
  }

  /** Null if the bean has no state and has not used its ledger. */
  public @Nullable StateKeeper keeper() {
    return keeper;
  }

  /** Empty if there is no {@link #keeper}. */
  public Optional<StateOperations> state() {
    return Optional.ofNullable(keeper).map(present -> new StateOperations(this, present));
  }

  /** The lifecycle that creates and destroys its instance. */
  InstanceLifecycle lifecycle() {
    return new InstanceLifecycle(this, host, log);
  }

  /** The tracker of its phase and its end. */
  ActivationEnd end() {
    return end;
  }

  // ---- reports to the entry

  @Override
  public CompletionStage<Boolean> recordTick(String method, Instant time) {
    return host.listener().tick(this, method, time);
  }

  @Override
  public CompletionStage<OptionalLong> reportUse() {
    return host.listener().use(this);
  }

  // ---- calls

  @Override
  public boolean hasRunPermit() {
    return host.runPermit().isValid();
  }

  @Override
  public boolean hasLostLease() {
    return end.hasLostLease();
  }

  @Override
  public boolean isStoreRefusing() {
    return host.isStoreRefusing();
  }

  @Override
  public void enqueue(Delivery work) {
    mailbox.add(work);
  }

  @Override
  public boolean isTurnFree() {
    return mailbox.isFree();
  }

  @Override
  public void runInContext(Runnable task) {
    lifecycle().run(task);
  }

  /** The instance, while it can be called. */
  @Nullable
  Instance callable() {
    return isRunning() ? instance : null;
  }

  // ---- the start

  /** Always the same task, which must run once. */
  Runnable start() {
    return start;
  }

  /** Reads the start arguments; to be called before the instance is created. */
  void loadArguments() {
    weigh();
    arguments = plan.arguments().get();
  }

  /** Sets the instance that receives calls once the child is active. */
  void attachInstance(Instance created) {
    committing.wrap(created);
    instance = committing.current;
    weigh();
  }

  public Idleness idleness() {
    return new Idleness(this, host);
  }

  SlotRequest slotRequest() {
    return new SlotRequest(
        mailbox,
        Delivery.Background.DELIVERY,
        host.threads().background(),
        host.deliveries().laneOf(bean()));
  }

  // ---- memory

  /** Its part of the {@link ActivationRoom}, in bytes. */
  public long weight() {
    return share.bytes();
  }

  /** Called when its state may have a new size. */
  void weigh() {
    StateKeeper state = keeper;
    if (bean().passivates()) {
      share.resize(state == null ? 0 : state.checkpoint().bytes().length);
    }
  }

  /** Called after its end. A request for a slot would keep it in the heap until its turn. */
  void release() {
    share.release();
    resources.releaseAll(plan.name());
    if (ledger != null) {
      slotRequest().withdraw();
    }
  }

  // ---- rebalancing

  @Override
  public boolean mustStay(Duration busyFor, Duration pendingFor) {
    RebalanceRule rule = plan.bean().policy().rebalance();
    boolean unsaved = keeper != null && keeper.failure().isPresent();
    return unsaved
        || (keeper != null
            && host.rollout().hasOlderMember(plan.bean().name(), keeper.requiredVersion()))
        || !rule.allowed()
        || holdsResources()
        || (rule.waitsForIdle(pendingFor) && isBusyFor(busyFor.toNanos()));
  }

  /** Ignores a work loop, which has no end to wait for. The call of a stopping child would keep the segment closed. */
  private boolean isBusyFor(long nanos) {
    boolean starting = end.isStartingOrActive() && !end.isRunning();
    return starting ? System.nanoTime() - createdNanos >= nanos : calls.isBusyFor(nanos);
  }

  @Override
  public void hold() {
    mailbox.hold();
  }

  @Override
  public void resume() {
    mailbox.resume();
  }

  // ---- the end

  /** Saves the state ahead of a stop, while the child keeps running. Completes when the save ends, with any outcome. */
  CompletableFuture<Void> preReplicate() {
    return keeper == null || keeper.rules().durability() == Durability.EACH_CALL
        ? CompletableFuture.completedFuture(null)
        : new StateOperations(this, keeper).save(false).thenAccept(known -> {});
  }

  /** Holds new calls, because the child is about to stop. Completes with whether all members have its state. */
  public CompletableFuture<Boolean> holdForStop() {
    mailbox.holdForStop();
    return keeper == null
        ? CompletableFuture.completedFuture(false)
        : new StateOperations(this, keeper).save(true);
  }

  /** Resumes after {@link #holdForStop}. */
  public void cancelStop() {
    mailbox.cancelStop();
  }

  @Override
  public void endForReload() {
    end.endForReload();
  }

  /** Runs the {@code @PreDestroy} methods of the last instance. */
  void destroy(Instance last) {
    destroying = Thread.currentThread();
    try {
      last.destroy();
    } finally {
      destroying = null;
    }
  }

  @Override
  public boolean isInPreDestroy() {
    return destroying == Thread.currentThread();
  }

  /** Detaches the instance from calls and returns it for destruction; null if there is none. */
  @Nullable
  Instance detachInstance() {
    Instance last = instance;
    instance = null;
    return last;
  }
}
