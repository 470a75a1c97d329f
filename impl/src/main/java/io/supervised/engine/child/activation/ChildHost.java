package io.supervised.engine.child.activation;

import static java.util.Objects.requireNonNull;

import io.supervised.ClusterNode;
import io.supervised.Run;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.ChildProblems;
import io.supervised.engine.child.FailureLog;
import io.supervised.engine.child.RunPermit;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.delivery.NodeDeliveries;
import io.supervised.engine.child.executor.ActivationRoom;
import io.supervised.engine.child.executor.BackgroundSlots;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.mailbox.AbandonedCalls;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Reservation;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.child.metrics.NodeMetrics;
import io.supervised.engine.child.state.Rollout;
import io.supervised.engine.child.timer.ChildTimers;
import io.supervised.engine.child.timer.DeclaredTimers;
import io.supervised.engine.child.timer.TimerClock;
import io.supervised.engine.codec.Codec;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hosts the children that run on this node. Starting and stopping do not block. Thread-safe. */
public final class ChildHost {

  private static final long MAX_WAIT_MILLIS = 1_000;

  /** Each save takes a thread that calls may need; further children replicate only when they stop. */
  private static final int MAX_PRE_REPLICATIONS = 200;

  private final int mailboxCapacity;
  private final ChildThreads threads;
  private final RunPermit runPermit;
  private final ActivationListener listener;
  private final TimerClock timerClock;
  private final Codec stateCodec;
  private volatile Rollout rollout = Rollout.NONE;
  private final NodeDeliveries deliveries;
  private final CallFilters filters = new CallFilters();
  private final CommitParticipants participants = new CommitParticipants();
  private final List<ActivationPart.Factory<?>> partFactories = new CopyOnWriteArrayList<>();
  private final ChildProblems problems;
  private final DeclaredTimers timers;
  private final Instant startedAt;
  private final CallChains chains = new CallChains();
  private final AbandonedCalls abandonedCalls = new AbandonedCalls();
  private final FailureLog failures = new FailureLog(System::nanoTime);

  private final Map<Class<?>, Optional<Method>> loops = new ConcurrentHashMap<>();
  private final Map<Class<?>, CallModes> modes = new ConcurrentHashMap<>();
  private volatile BooleanSupplier storeRefusing = () -> false;
  private final Map<String, LiveChild> children = new ConcurrentHashMap<>();
  private final Semaphore preReplications = new Semaphore(MAX_PRE_REPLICATIONS);
  private final NodeMetrics metrics = new NodeMetrics(System.nanoTime());
  private volatile boolean countsCalls;
  private final Map<String, WaitingCalls> waiting = new ConcurrentHashMap<>();
  private volatile @Nullable Queue<Instance> undestroyed; // set by a simulated kill
  private final LoopCheckpoints loopCheckpoints = new LoopCheckpoints();
  private volatile StopReason handoffReason = StopReason.MOVE;
  private volatile boolean leaseExpiring;
  private volatile boolean called; // since the last scan for running calls

  /**
   * Creates a host without children.
   *
   * @param mailboxCapacity how many calls may wait for a child
   * @param clock the clock for the children's cron schedules
   * @param stateCodec serializes and deserializes the states of children
   */
  public ChildHost(
      int mailboxCapacity,
      ChildThreads threads,
      RunPermit runPermit,
      ActivationListener listener,
      Clock clock,
      Codec stateCodec) {
    this.mailboxCapacity = mailboxCapacity;
    this.threads = threads;
    this.runPermit = runPermit;
    this.listener = listener;
    this.timerClock = new TimerClock(clock);

    this.startedAt = clock.instant();
    this.stateCodec = stateCodec;
    this.deliveries = new NodeDeliveries(children.values(), clock, stateCodec, threads, failures);
    this.problems = new ChildProblems(deliveries::problems);
    Function<String, Optional<ChildTimers>> timersOf = name -> find(name).map(LiveChild::timers);
    this.timers = new DeclaredTimers(
        threads, timerClock, chains, problems, failures, this::countsCalls, timersOf);
    deliveries.onAdvance(() -> all()
        .forEach(
            child -> child.usedLedger().ifPresent(ledger -> ledger.scheduler().clockChanged())));
  }

  /** Starts a child in the incarnation {@code node} of this node. */
  public void start(ChildPlan plan, Token token, ClusterNode node) {
    LiveChild live = new LiveChild(plan, node, token, this);
    children.put(plan.name(), live);
    if (leaseExpiring) {
      live.end().loseLease();
    }
    listener.starting(live);
    try {
      threads.startQueue().add(live.start(), plan.bean().passivates());
    } catch (RuntimeException | Error noThread) {
      forget(live);
      throw noThread;
    }
  }

  /**
   * Saves the state of a child ahead of its stop, while it keeps running. Completes when the save ends, with any
   * outcome, or immediately if too many are in progress.
   */
  public CompletableFuture<Void> preReplicate(String child, Token token) {
    LiveChild live = children.get(child);
    return live != null && live.token().equals(token) && preReplications.tryAcquire()
        ? live.preReplicate().whenComplete((done, failure) -> preReplications.release())
        : CompletableFuture.completedFuture(null);
  }

  public void stop(String child, Token token, StopReason reason) {
    find(child, token).ifPresent(live -> {
      boolean starting = !live.isRunning();
      live.end().requestStop(reason == StopReason.MOVE ? handoffReason : reason);
      if (starting) {
        threads.startQueue().exempt(live.start());
      }
    });
  }

  /**
   * From now on, a child that leaves this node does so because the node shuts down. No tick or reminder begins, because
   * the server may already have stopped the services that it needs.
   */
  public void beginShutdown() {
    handoffReason = StopReason.SHUTDOWN;
    children.values().forEach(child -> child.timers().leaveQueuedRuns());
  }

  /** Why a child leaves this node. */
  StopReason handoffReason() {
    return handoffReason;
  }

  /**
   * Interrupts all work before another node may take the children over, including that of children which are already stopping. Their
   * segments must close next.
   *
   * @param callMillis how long a call may continue, so that a short one can still answer its caller
   */
  public void onLeaseExpiring(long callMillis) {
    leaseExpiring = true;
    List<LiveChild> affected = List.copyOf(children.values());
    affected.forEach(child -> child.end().loseLease());
    deliveries.observerTurns().interrupt();
    var _ = threads.trySchedule(
        () -> affected.forEach(child -> child.calls().running().interrupt()), callMillis);
  }

  /** Called before a segment opens. */
  public void onLeaseRegained() {
    leaseExpiring = false;
  }

  /** Removes an activation that has ended, unless the next one has replaced it. */
  public void forget(LiveChild ended) {
    children.remove(ended.plan().name(), ended);
    ended.release();
  }

  /** Enables call statistics for monitoring. Must be called before the first child starts. */
  public void countCalls() {
    countsCalls = true;
  }

  public boolean countsCalls() {
    return countsCalls;
  }

  public ActivationRoom room() {
    return threads.startQueue().room();
  }

  public BackgroundSlots background() {
    return threads.background();
  }

  public NodeMetrics metrics() {
    return metrics;
  }

  public NodeDeliveries deliveries() {
    return deliveries;
  }

  public CallFilters filters() {
    return filters;
  }

  public CommitParticipants participants() {
    return participants;
  }

  /** A feature adds its factory before any child starts. */
  public List<ActivationPart.Factory<?>> partFactories() {
    return partFactories;
  }

  public DeclaredTimers declaredTimers() {
    return timers;
  }

  /**
   * Returns the call statistics of this node's children for the last minute. Scans all children.
   *
   * @param named the children to report, whether or not they run here
   * @param busiest how many other children to report
   */
  public CallReport calls(Collection<String> named, int busiest) {
    return new CallStatistics(children, metrics, countsCalls).report(named, busiest);
  }

  /** The children whose calls have waited for earlier commits during a tenth of the last minute. */
  public List<String> commitBound(long now) {
    return children.values().stream()
        .filter(child -> child.calls().commitWait(now) >= 0.1)
        .map(child -> child.plan().name())
        .toList();
  }

  /** The activation of that name, also while it starts or stops. */
  public Optional<LiveChild> activationOf(String name) {
    return Optional.ofNullable(children.get(name));
  }

  /** The running child of that name. */
  public Optional<LiveChild> find(String name) {
    return activationOf(name).filter(LiveChild::isRunning);
  }

  /**
   * The running child of that name, or the queue that holds its calls until it runs again; otherwise null, and a queued
   * start comes first.
   */
  public @Nullable Callee callee(String name) {
    WaitingCalls held = waiting.get(name);
    if (held != null) {
      return held;
    }
    LiveChild live = children.get(name);
    if (live != null && live.isRunning()) {
      return live.calls();
    } else if (live != null) {
      live.calls().markAwaited();
      threads.startQueue().prefer(live.start());
    }
    return null;
  }

  /** The hold of a unit of work on a child that is starting, running or stopping. */
  public Optional<Reservation> reservationOf(String name) {
    return activationOf(name).map(live -> live.mailbox().reservation());
  }

  /** Whether a child has been called, and only waits for its turn to start. */
  public boolean isStartQueued(String name) {
    LiveChild live = children.get(name);
    return live != null && threads.startQueue().isPreferred(live.start());
  }

  /** Holds the queued calls for a limited time for the next activation, after a call has ended the current one. */
  void holdCalls(LiveChild ended) {
    String name = ended.plan().name();
    WaitingCalls calls =
        new WaitingCalls(ended.bean(), mailboxCapacity, ended.mailbox().drainForSuccessor());
    WaitingCalls before = waiting.put(name, calls);
    if (before != null) {
      before.end();
    }
    var _ = threads.schedule(() -> end(name, calls), MAX_WAIT_MILLIS);
  }

  /** Passes the waiting calls to the next activation. */
  void resumeCalls(LiveChild live) {
    String name = live.plan().name();
    WaitingCalls calls = waiting.get(name);
    if (calls != null && live.bean().type() != calls.bean().type()) {
      end(name, calls);
    } else if (calls != null && calls.transferTo(live.mailbox())) {
      waiting.remove(name, calls);
    }
  }

  /** Refuses the waiting calls, because the child will not be activated here soon. */
  public void refuseWaitingCalls(String name) {
    WaitingCalls calls = waiting.get(name);
    if (calls != null) {
      end(name, calls);
    }
  }

  private void end(String name, WaitingCalls calls) {
    waiting.remove(name, calls);
    calls.end();
  }

  /** The activation with that token, from its beginning to its end. */
  public Optional<LiveChild> find(String name, Token token) {
    LiveChild live = children.get(name);
    return live != null && live.token().equals(token) ? Optional.of(live) : Optional.empty();
  }

  /** The names of the running children, in order. */
  public Set<String> names() {
    Set<String> names = new TreeSet<>();
    allRunning().map(child -> child.plan().name()).forEach(names::add);
    return names;
  }

  /** Includes those that start or stop, and takes constant time. */
  public int countActivations() {
    return children.size();
  }

  public long countRunning() {
    return allRunning().count();
  }

  /**
   * Whether the state of a child has values for which this release has no field. A call may still be running in a child
   * that stops.
   */
  public boolean hasUnknownValues(String child) {
    return activationOf(child)
        .map(LiveChild::keeper)
        .filter(StateKeeper::hasUnknownValues)
        .isPresent();
  }

  /** The states of the running children. */
  public Stream<StateOperations> runningStates() {
    return allRunning().flatMap(child -> child.state().stream());
  }

  /** Whether a child of one of some beans is starting, running or stopping. */
  public boolean hasActivation(Predicate<SupervisedBean> beans) {
    return children.values().stream().map(LiveChild::bean).anyMatch(beans);
  }

  /** The running children of a bean. */
  public List<LiveChild> running(SupervisedBean bean) {
    return allRunning().filter(child -> child.bean().name().equals(bean.name())).toList();
  }

  /** The running children that have reached the idle limit of their beans. */
  public List<LiveChild> idleChildren() {
    return children.values().stream()
        .filter(each -> each.idleness().isIdleTimeoutReached())
        .toList();
  }

  /** The longest stop timeout of any child, but at least {@code min}. */
  public Duration maxStopTimeout(Duration min) {
    return children.values().stream()
        .map(child -> child.plan().stopTimeout())
        .reduce(min, (one, other) -> one.compareTo(other) >= 0 ? one : other);
  }

  /**
   * Calls a method on all children of a bean, in their turn. Includes children that are starting, which would otherwise
   * miss the event.
   */
  public void dispatchEvent(Class<?> bean, Method method, Object event) {
    children.values().stream()
        .filter(child -> child.bean().type() == bean && child.isActive())
        .forEach(child -> child.timers().dispatchEvent(method, event));
  }

  /** The child whose instance the object is; scans all children of this node. */
  public Optional<LiveChild> findByInstance(Object instance) {
    return children.values().stream()
        .filter(child -> child.isInstance(instance))
        .findFirst();
  }

  public AbandonedCalls abandonedCalls() {
    return abandonedCalls;
  }

  /** Logs stuck calls, and replaces children whose calls exceed the abandon limit. To be called periodically. */
  public void checkStuckCalls(StuckCallLimits limits) {
    if (!called) {
      return; // a node with many idle children has nothing to do
    }
    called = false;
    for (LiveChild child : children.values()) {
      if (child.calls().watchdog().check(limits)) {
        called = true;
      }
    }
  }

  /** Records that a call has started, for the next scan for stuck calls. */
  void markCallStarted() {
    if (!called) { // avoids a contended write in every call
      called = true;
    }
  }

  /** The work loop of a bean; each bean class is inspected once. */
  Optional<Method> workLoop(SupervisedBean bean) {
    return loops.computeIfAbsent(bean.type(), type -> bean.workLoop());
  }

  /** Whether the bean has no work loop that expects its interrupt as soon as the child stops. */
  boolean stopsGracefully(SupervisedBean bean) {
    return workLoop(bean)
        .map(loop -> requireNonNull(loop.getAnnotation(Run.class)).graceful())
        .orElse(true);
  }

  LoopCheckpoints loopCheckpoints() {
    return loopCheckpoints;
  }

  CallModes modes(Class<?> bean) {
    return modes.computeIfAbsent(bean, CallModes::new);
  }

  /** Refuses work that needs the store while the condition holds. */
  public void refuseWhile(BooleanSupplier storeFails) {
    storeRefusing = storeFails;
  }

  public boolean isStoreRefusing() {
    return storeRefusing.getAsBoolean();
  }

  /**
   * Simulates a killed process: stopping children run no callbacks. Returns the action that destroys their instances
   * afterwards.
   */
  public Runnable suspendCallbacks() {
    Queue<Instance> instances = new ConcurrentLinkedQueue<>();
    undestroyed = instances;
    return () -> {
      for (Instance next = instances.poll(); next != null; next = instances.poll()) {
        next.destroy();
      }
    };
  }

  /** Takes over the instance of a stopped child if callbacks are suspended. */
  boolean deferDestroy(Supplier<@Nullable Instance> stopped) {
    Queue<Instance> instances = undestroyed;
    if (instances != null) {
      Optional.ofNullable(stopped.get()).ifPresent(instances::add);
    }
    return instances != null;
  }

  int mailboxCapacity() {
    return mailboxCapacity;
  }

  ChildThreads threads() {
    return threads;
  }

  RunPermit runPermit() {
    return runPermit;
  }

  ActivationListener listener() {
    return listener;
  }

  public ChildProblems problems() {
    return problems;
  }

  /** When this node started. */
  public Instant startedAt() {
    return startedAt;
  }

  FailureLog failures() {
    return failures;
  }

  public TimerClock timerClock() {
    return timerClock;
  }

  Collection<LiveChild> all() {
    return children.values();
  }

  public Codec stateCodec() {
    return stateCodec;
  }

  /** Connects the children to the releases of the cluster; called before any child starts. */
  public void setRollout(Rollout releases) {
    rollout = releases;
    deliveries.setRollout(releases);
  }

  public Rollout rollout() {
    return rollout;
  }

  /** The call chains in which the code of these children runs. */
  public CallChains chains() {
    return chains;
  }

  public Stream<LiveChild> allRunning() {
    return children.values().stream().filter(LiveChild::isRunning);
  }
}
