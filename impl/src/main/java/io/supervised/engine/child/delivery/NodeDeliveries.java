package io.supervised.engine.child.delivery;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.OutcomeUnknownException;
import io.supervised.SerializationException;
import io.supervised.engine.base.problem.LossReport;
import io.supervised.engine.child.FailureLog;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.BackgroundSlots.Lane;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.Receivers;
import io.supervised.engine.child.ledger.RecentReceipts;
import io.supervised.engine.child.ledger.RetryDelays;
import io.supervised.engine.child.ledger.Route;
import io.supervised.engine.child.ledger.StoredOutcomes;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.state.Rollout;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.problem.Problem;
import io.supervised.event.EntityEnded;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services that the ledgers of one node's children share: clock, transport, codecs and problem reports. Thread-safe. */
public final class NodeDeliveries {
  /** Delivers a message once. Throws nothing; the stage completes on a thread that may block. */
  public interface Transport {
    CompletionStage<?> deliver(PendingMessage message);

    /** The time limit of an attempt. */
    Duration deadline();
  }

  /** The node's view of the receivers of messages. Methods may block and throw. */
  public interface Directory {

    /** False if no child of that type has the name, and no call can start one. */
    boolean isPossible(String child, Class<?> type);

    /** Whether a child exists or still delivers its last messages, and any message after its end would create it without its state. */
    boolean isRevivable(String child, Class<?> type);

    /** The record under a name, also if its child is terminated. */
    Snapshot recordOf(String child);
  }

  private static final Duration LOSS_LISTED = Duration.ofDays(1);
  private static final Duration DELAY_LISTED = Duration.ofMinutes(6);

  private final Collection<? extends HostedChild> children;
  final ChildThreads threads;
  final FailureLog failures;
  private volatile InstantSource time;
  private volatile RetryDelays retryDelays = RetryDelays.SPREAD;
  private final Clock clock;
  private final Codec codec;

  private final StateRules statelessRules = StateRules.ofStateless();
  private final Map<Class<?>, StoredValues> values = new ConcurrentHashMap<>();
  private final Map<Class<?>, DeliveryRules> rules = new ConcurrentHashMap<>();
  private final Map<Class<?>, Receivers> undeliverable = new ConcurrentHashMap<>();
  private final List<Runnable> clockListeners = new CopyOnWriteArrayList<>();
  private final Set<Throwable> unconfirmed =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private final LossReport droppedMessages;

  final LossReport evictedKeys;
  final LossReport missingPages;
  final LossReport delayed;
  private final ObserverTurns observerTurns = new ObserverTurns();
  private final Set<String> warnedBeans = ConcurrentHashMap.newKeySet();
  private volatile Rollout rollout = Rollout.NONE;
  private volatile @Nullable Transport transport;
  private volatile @Nullable Directory directory;
  private volatile DurableObservers observers = DurableObservers.NONE;
  private volatile boolean observesEnds;
  private volatile Supplier<Map<String, Integer>> parkedElsewhere = Map::of;
  private volatile Supplier<Optional<Problem>> stranded = Optional::empty;
  private volatile ObjLongConsumer<String> reminders = (bean, lateMillis) -> {};
  private @Nullable Instant parkedSince;

  public NodeDeliveries(
      Collection<? extends HostedChild> children,
      Clock base,
      Codec codec,
      ChildThreads threads,
      FailureLog failures) {
    this.threads = threads;
    this.failures = failures;
    this.children = children;
    this.time = base;
    InstantSource wholeMillis = () -> Instant.ofEpochMilli(time.millis());
    this.clock = wholeMillis.withZone(ZoneOffset.UTC);
    this.codec = codec;
    this.droppedMessages = lossReport("messages-dropped", LedgerLog.LOG::messagesDropped);

    this.evictedKeys = lossReport("idempotency-keys-evicted", LedgerLog.LOG::keysEvicted);
    this.missingPages = lossReport("receipts-missing", LedgerLog.LOG::pagesLost);
    this.delayed = new LossReport(
        "delivery-delayed", LedgerLog.LOG::delayed, DELAY_LISTED, clock, LedgerLog.LOG);
  }

  private LossReport lossReport(String kind, BiFunction<Long, String, String> message) {
    return new LossReport(kind, message, LOSS_LISTED, clock, LedgerLog.LOG);
  }

  /** Called before any child starts. */
  public void sendThrough(Transport calls) {
    transport = calls;
  }

  Transport transport() {
    return requireNonNull(transport);
  }

  /** Called before any child starts. */
  public void lookUpIn(Directory receivers) {
    directory = receivers;
  }

  Directory directory() {
    return requireNonNull(directory);
  }

  /** The context for a later message, which does not revive a receiver that exists at present. May block and throw. */
  public List<String> contextOfMessageTo(Child<?> receiver, List<String> captured) {
    return receiver instanceof Route.Receiver target
            && directory().isRevivable(target.fullName(), target.type())
        ? Route.ToChild.relayed(captured)
        : captured;
  }

  /** Called before any child starts. */
  public void deliverEventsTo(DurableObservers local) {
    observers = local;
    observesEnds = local.all().stream()
        .anyMatch(observer -> observer.tags().equals(Set.of(EntityEnded.class.getName())));
  }

  /** Whether the end of a child of this bean fires {@link EntityEnded}. */
  public boolean announcesEndOf(SupervisedBean bean) {
    return observesEnds && bean.entity().isPresent() && !bean.name().equals(EntityType.UNIT_KEYS);
  }

  public DurableObservers observers() {
    return observers;
  }

  public ObserverTurns observerTurns() {
    return observerTurns;
  }

  /** Whether a receiver that no longer exists is known to have applied a message. */
  boolean wasAppliedBeforeEnd(PendingMessage message) {
    try {
      return Ledger.remainderOf(directory().recordOf(message.receiver()))
          .hasRecentlyApplied(message.id());
    } catch (RuntimeException unavailable) {
      LedgerLog.LOG.debugf(unavailable, "receipts of '%s' not read", message.receiver());
      return false;
    }
  }

  /** Called before any child starts. */
  public void setRollout(Rollout releases) {
    rollout = releases;
  }

  /** Reads a message or reminder for one of some methods of a child; throws as {@link Rollout#read}. */
  public Object readMessage(String child, SupervisedBean bean, byte[] stored, Receivers handlers) {
    return rollout.read(
        child,
        bean.name(),
        null,
        guard -> values(bean.type()).readMessage(stored, handlers, guard.andThen(lossGuard(bean))));
  }

  Consumer<List<String>> lossGuard(SupervisedBean bean) {
    return lossGuard(bean.name(), bean.type());
  }

  /** Throws a {@link SerializationException} for the fields that a delivery would lose. */
  public Consumer<List<String>> lossGuard(String bean, Class<?> type) {
    return paths -> {
      List<String> fields = paths.stream()
          .map(path -> path.replaceAll("\\[\\d+]", "[]"))
          .distinct()
          .toList();
      throw new SerializationException(
          EvolutionLog.LOG.lostFields(bean, fields), type.getName(), "value");
    };
  }

  /** Reads a durable event whose observers this node can determine; throws as {@link Rollout#read}. */
  Object readEvent(HostedChild child, byte[] stored, List<String> tags) {
    return rollout.read(child.plan().name(), child.bean().name(), null, guard -> {
      Object event =
          values(child.bean().type()).readEvent(stored, guard.andThen(lossGuard(child.bean())));
      var _ = observers.of(event, tags);
      return event;
    });
  }

  public Receivers undeliverableMethods(Class<?> bean) {
    return undeliverable.computeIfAbsent(bean, Receivers::ofUndeliverable);
  }

  public StoredValues values(Class<?> bean) {
    return values.computeIfAbsent(bean, type -> new StoredValues(type, codec));
  }

  DeliveryRules rules(Class<?> bean) {
    return rules.computeIfAbsent(bean, type -> DeliveryRules.of(type, reportedAtDeployment -> {}));
  }

  /** The lane of a bean's reminders, incoming messages and durable events. */
  public Lane laneOf(SupervisedBean bean) {
    return new Lane(bean.type(), rules(bean.type()).maxConcurrent());
  }

  StoredOutcomes outcomes(Class<?> bean) {
    return new StoredOutcomes(values(bean), codec);
  }

  public StateRules statelessRules() {
    return statelessRules;
  }

  public void markUnconfirmed(Throwable thrown) {
    unconfirmed.add(thrown);
  }

  /**
   * Whether an activation of this node has thrown this because it could not commit a call. An equal exception that a bean passes on
   * from a call of its own is a copy, and is the outcome of that bean's call.
   */
  public boolean isUnconfirmed(Throwable thrown) {
    return thrown instanceof OutcomeUnknownException && unconfirmed.contains(thrown);
  }

  // ---- time

  /** The wall clock of reminders, retries and key retention, in whole milliseconds. */
  public Clock clock() {
    return clock;
  }

  /** Replaces the source of the time, for a test. */
  public void useClock(InstantSource source) {
    time = source;
    retryDelays = RetryDelays.EXACT;
    clockChanged();
  }

  public RetryDelays retryDelays() {
    return retryDelays;
  }

  /** Begins the deliveries that are due after a test has advanced the time. */
  public void clockChanged() {

    clockListeners.forEach(Runnable::run);
  }

  /** Adds a listener for {@link #clockChanged}. */
  public void onAdvance(Runnable listener) {
    clockListeners.add(listener);
  }

  /** Sets the observer that gets the bean and the lateness, in milliseconds, of each attempt to deliver a reminder. */
  public void onReminder(ObjLongConsumer<String> observer) {
    reminders = observer;
  }

  void attemptStarted(SupervisedBean bean, PendingMessage entry) {
    if (entry.isReminder() && !entry.isUndeliverable()) {
      reminders.accept(bean.name(), Math.max(0, clock.millis() - entry.nextAttempt()));
    }
  }

  /** Whether no child is starting or stopping, and no active child has a delivery that is due or in flight. */
  public boolean isIdle() {
    return children.stream()
        .allMatch(
            child -> child.isRunning() && child.currentLedger().work().due() > clock.millis());
  }

  // ---- problems

  /** Reports the messages that a terminated child has not delivered. */
  public void dropped(String child, int count) {
    if (count > 0) {
      droppedMessages.add(child, count);
    }
  }

  /**
   * The time before which the idempotency keys of a child prevent its expiry, in epoch milliseconds. It is 0 unless the bean retains keys for longer
   * than it may be idle, and only then are the keys read.
   */
  public long keysPreventExpiryUntil(SupervisedBean bean, Supplier<RecentReceipts> keys) {
    return expiryWithinKeyRetention(bean).isPresent()
        ? keys.get().newest() + rules(bean.type()).keyRetention()
        : 0;
  }

  void warnIfKeysPostponeExpiry(SupervisedBean bean) {
    expiryWithinKeyRetention(bean)
        .filter(expiry -> warnedBeans.add(bean.name()))
        .ifPresent(expiry -> LedgerLog.LOG.keysPostponeExpiry(
            bean.name(), expiry, Duration.ofMillis(rules(bean.type()).keyRetention())));
  }

  private Optional<Duration> expiryWithinKeyRetention(SupervisedBean bean) {
    return bean.policy()
        .onDemand()
        .flatMap(OnDemand::deletionAfter)
        .filter(expiry -> expiry.toMillis() < rules(bean.type()).keyRetention());
  }

  /** Adds the parked deliveries of passivated children, counted by child, to the problem list. */
  public void includeParked(Supplier<Map<String, Integer>> passivated) {
    parkedElsewhere = passivated;
  }

  /** Adds the outboxes of departed nodes to the problem list. */
  public void includeStranded(Supplier<Optional<Problem>> outboxes) {
    stranded = outboxes;
  }

  public List<Problem> problems() {
    return Stream.of(
            parked(),
            delayed.problem(),
            droppedMessages.problem(),
            stranded.get(),
            evictedKeys.problem(),
            missingPages.problem())
        .flatMap(Optional::stream)
        .toList();
  }

  /** The number of parked deliveries of each child of this node that has any. */
  public NavigableMap<String, Integer> parkedByChild() {
    NavigableMap<String, Integer> byChild = new TreeMap<>(parkedElsewhere.get());
    for (HostedChild child : children) {
      int parked = child.currentLedger().parked();
      if (parked > 0) {
        byChild.put(child.plan().name(), parked);
      }
    }
    return byChild;
  }

  private synchronized Optional<Problem> parked() {
    NavigableMap<String, Integer> byChild = parkedByChild();
    if (byChild.isEmpty()) {
      parkedSince = null;
      return Optional.empty();
    }
    parkedSince = Objects.requireNonNullElseGet(parkedSince, Instant::now);
    long count = byChild.values().stream().mapToLong(Integer::longValue).sum();
    return Optional.of(new Problem(
        "delivery-parked",
        LedgerLog.LOG.parkedProblem(count, byChild.firstKey()),
        count,
        parkedSince));
  }
}
