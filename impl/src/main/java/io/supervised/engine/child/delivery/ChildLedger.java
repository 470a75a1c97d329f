package io.supervised.engine.child.delivery;

import io.supervised.Child;
import io.supervised.OutboxFullException;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.commit.CallReceipt;
import io.supervised.engine.child.commit.CallTransactions;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Attempts;
import io.supervised.engine.child.ledger.Backlog;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.CronRule;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.MessageId;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.ReceiptKind;
import io.supervised.engine.child.ledger.Route;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.spi.Inbox;
import io.supervised.spi.Relay;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Validates the reminders and messages of one activation and enters them in its ledger. Thread-safe. */
public final class ChildLedger {
  private static final Duration MAX_DELAY = ChronoUnit.MILLENNIA.getDuration();
  private static final String NAME = "The name of a reminder";

  /** The size limit of the backlog, as a multiple of that of a state. */
  private static final int BACKLOG_SIZE_FACTOR = 4;

  private static final int HARD_LIMIT = 256 << 20;

  private final HostedChild child;
  private final DeliveryContext context;
  private final NodeDeliveries node;
  private final StateKeeper keeper;
  private final DeliveryScheduler scheduler;
  private final ChildReceipts receipts;
  private final DeliveryFailures failures;
  private final ChildEvents events;
  private final AtomicInteger terminationRequests = new AtomicInteger();
  private final UUID stream = UUID.randomUUID();
  private final AtomicLong sequence = new AtomicLong();

  public ChildLedger(
      HostedChild child, DeliveryContext context, StateKeeper keeper, NodeDeliveries node) {
    this.child = child;
    this.context = context;
    this.node = node;
    this.keeper = keeper;
    this.events = new ChildEvents(child, node, stream);
    List<PendingMessage> inherited = current().backlog().possiblyInFlight();
    this.failures = new DeliveryFailures(child, node, !inherited.isEmpty());
    this.scheduler = new DeliveryScheduler(child, context, keeper, node, this, inherited);
    this.receipts = new ChildReceipts(child, context, keeper, node);
  }

  public DeliveryScheduler scheduler() {
    return scheduler;
  }

  ChildEvents events() {
    return events;
  }

  /** Runs a keyed call or a reliable message, unless it is a duplicate. Called in the turn. */
  public @Nullable Object applyOnce(
      CallIdentity identity, Method method, @Nullable Object[] arguments, CallReceipt.Commit commit)
      throws IllegalAccessException, InvocationTargetException {
    checkWritable();
    return identity instanceof CallIdentity.Keyed key
        ? receipts.call(key.digest(), method, arguments, commit)
        : receipts.receive((CallIdentity.Sequenced) identity, commit);
  }

  /** Moves the older receipts of keys to their pages. Called in the child's turn; may block and throw. */
  public void compactKeys() {
    var _ = receipts.archive(ReceiptKind.KEY);
  }

  public ChildReceipts receipts() {
    return receipts;
  }

  public DeliveryFailures failures() {
    return failures;
  }

  public Ledger current() {
    return keeper.ledger().get();
  }

  StoredValues values() {
    return node.values(child.bean().type());
  }

  DeliveryRules rules() {
    return node.rules(child.bean().type());
  }

  MessageId nextId() {
    return new MessageId(stream, sequence.incrementAndGet());
  }

  /**
   * A child is not passivated while a delivery is due or a stalled termination retries one, and does not expire while
   * any is pending.
   */
  public boolean keepsChildActive() {
    if (context.creation().isPending()) {
      return false; // nothing is delivered, however long it waits
    } else if (current().terminating()
        && (current().hasEvents() || child.bean().entity().isPresent())) {
      return true; // as a passivated child, it would seem to exist
    } else if (context.isStalled() && current().work().due() != PendingWork.NEVER) {
      return true; // the next activation would not know, and stall again
    }
    return child.bean().passivates()
        ? current().work().due() <= child.now().toEpochMilli()
        : !current().work().isNone();
  }

  public void remindAfter(
      @Nullable String name, @Nullable Duration delay, boolean periodic, @Nullable Object message) {
    change(() -> {
      String checked = DeliveryRules.checkName(NAME, name);
      if (delay == null || delay.compareTo(MAX_DELAY) > 0 || (periodic && !isPeriod(delay))) {
        throw LedgerLog.LOG.invalidTime(checked, String.valueOf(delay));
      }
      return reminder(
          new Route.ToSelf(checked, periodic ? delay.toMillis() : 0),
          delay.isNegative() ? child.now() : child.now().plus(delay),
          false,
          message);
    });
  }

  public void remindAt(@Nullable String name, @Nullable Instant due, @Nullable Object message) {
    change(() -> {
      String checked = DeliveryRules.checkName(NAME, name);
      if (due == null || due.isAfter(child.now().plus(MAX_DELAY))) {
        throw LedgerLog.LOG.invalidTime(checked, String.valueOf(due));
      }
      return reminder(
          new Route.ToSelf(checked, 0),
          due.isBefore(Instant.EPOCH) ? Instant.EPOCH : due,
          true,
          message);
    });
  }

  public void remindFrom(
      @Nullable String name,
      @Nullable Instant first,
      @Nullable Duration period,
      @Nullable Object message) {
    change(() -> {
      String checked = DeliveryRules.checkName(NAME, name);
      if (period == null || !isPeriod(period)) {
        throw LedgerLog.LOG.invalidTime(checked, String.valueOf(period));
      } else if (first == null
          || first.isBefore(Instant.EPOCH)
          || first.isAfter(child.now().plus(MAX_DELAY))) {
        throw LedgerLog.LOG.invalidFirstTime(checked, String.valueOf(first));
      }
      return reminder(new Route.ToSelf(checked, period.toMillis()), first, true, message);
    });
  }

  private static boolean isPeriod(Duration period) {
    return period.compareTo(Duration.ofMillis(1)) >= 0 && period.compareTo(MAX_DELAY) <= 0;
  }

  public void remindByCron(
      @Nullable String name,
      @Nullable String expression,
      @Nullable ZoneId zone,
      @Nullable Object message) {
    change(() -> {
      String checked = DeliveryRules.checkName(NAME, name);
      CronRule rule = new CronRule(
          DeliveryRules.checkName("The cron expression of a reminder", expression),
          DeliveryRules.checkName(
              "The time zone of a reminder", zone == null ? null : zone.getId()));
      Instant first = Instant.ofEpochMilli(rule.nextAfter(child.now().toEpochMilli()));
      return reminder(new Route.ToSelf(checked, 0, rule.portable()), first, false, message);
    });
  }

  private UnaryOperator<Ledger> reminder(
      Route.ToSelf route, Instant due, boolean explicit, @Nullable Object message) {
    if (message == null) {
      throw LedgerLog.LOG.noMessage();
    }
    var _ = values().receivers().find(message);
    long time = due.plusMillis(1).minusNanos(1).toEpochMilli(); // rounded up: never early
    PendingMessage reminder = new PendingMessage(
        nextId(),
        route,
        time,
        message.getClass().getName(),
        values().write(message),
        Attempts.startingAt(time, Attempts.Status.NOT_APPLIED));
    // Activations and rollbacks repeat their callbacks, which must not postpone or reset a
    // reminder.
    boolean repeated = context.isInitializing() || keeper.isInRollbackCallbacks();
    return ledger -> ledger.with(backlog -> bounded(
        backlog,
        backlog
            .find(reminder.label())
            .filter(existing -> repeated && existing.repeatsLike(reminder))
            .map(existing -> existing.redeclared(reminder, explicit))
            .orElse(reminder)));
  }

  public boolean cancelReminder(@Nullable String name) {
    String label = PendingMessage.labelOfReminder(DeliveryRules.checkName(NAME, name));
    boolean present = current().backlog().find(label).isPresent();
    if (present) {
      change(() -> ledger -> ledger.with(backlog -> backlog.remove(label)));
    }
    return present;
  }

  public void send(@Nullable Child<?> receiver, @Nullable Object message) {
    boolean relays = child.bean().type().isAnnotationPresent(Relay.class);
    send(
        receiver,
        message,
        (route, type) -> relays
            ? new Route.ToChild(route.child(), route.type(), Route.ToChild.relayed(route.context()))
            : route);
  }

  /** Sends a message with a stored context in place of that of this thread. */
  public void send(Child<?> receiver, Object message, List<String> stored) {
    send(receiver, message, (route, type) -> Route.ToChild.of(route.child(), type, stored));
  }

  private void send(
      @Nullable Child<?> receiver,
      @Nullable Object message,
      BiFunction<Route.ToChild, Class<?>, Route.ToChild> withContext) {
    AccessGuard.check(() -> "a reliable message");
    change(() -> {
      if (message == null) {
        throw LedgerLog.LOG.noMessage();
      }
      if (!(receiver instanceof Route.Receiver target)) {
        throw LedgerLog.LOG.invalidReceiver(String.valueOf(receiver));
      }
      Route.ToChild route = target.routeFor(message);
      if (!node.directory().isPossible(route.child(), target.type())) {
        throw LedgerLog.LOG.impossibleReceiver(route.child());
      }
      int capacity = target.type().isAnnotationPresent(Inbox.class)
          ? Integer.MAX_VALUE
          : rules().outboxCapacity();
      return outgoing(withContext.apply(route, target.type()), message, capacity);
    });
  }

  public void fire(Object event, Set<String> tags) {
    AccessGuard.check(() -> "a durable event");
    change(() -> event(
        event.getClass().getName(),
        node.observers().tagsToStore(event, tags),
        values().write(event)));
  }

  /** Adds an event that another node has encoded. */
  public void fireEncoded(String type, List<String> tags, byte[] payload) {
    change(() -> event(type, tags, payload));
  }

  private UnaryOperator<Ledger> event(String type, List<String> tags, byte[] payload) {
    return ledger -> {
      context.checkAcceptsEvents();
      PendingMessage entry = events.next(ledger, new Route.ToObservers(tags), type, payload);
      return events.counted(
          ledger.with(backlog -> enqueue(backlog, entry, rules().outboxCapacity())), entry);
    };
  }

  private UnaryOperator<Ledger> outgoing(Route route, Object message, int capacity) {
    byte[] payload = values().write(message);
    String type = message.getClass().getName();
    Attempts first = Attempts.startingAt(Attempts.RELEASED, Attempts.Status.NOT_APPLIED);
    // The id is drawn under the ledger's lock, so that sequence numbers rise along the outbox.
    return ledger -> ledger.with(backlog -> enqueue(
        backlog,
        new PendingMessage(nextId(), route, child.now().toEpochMilli(), type, payload, first),
        capacity));
  }

  /**
   * A receiver that fails must not exhaust the outbox, or fail the calls that also serve other receivers if an
   * {@code @Undeliverable} method can take the message.
   */
  private Backlog enqueue(Backlog backlog, PendingMessage message, int capacity) {
    String receiver = message.receiver();
    Optional<Attempts> failing =
        backlog.nextTo(receiver, null).map(PendingMessage::attempts).filter(Attempts::hasFailed);
    if (backlog.countTo(receiver) < capacity
        && (failing.isEmpty() || backlog.bytesTo(receiver) < maxBytes() / 2)) {
      return bounded(backlog, message);
    }
    OutboxFullException full =
        LedgerLog.LOG.outboxFull(child.plan().name(), receiver, backlog.countTo(receiver));
    if (failing.isPresent() && failures.hasHandler(message)) {
      return bounded(backlog, message.with(failures.undeliverable(message, full)));
    }
    throw full;
  }

  private Backlog bounded(Backlog backlog, PendingMessage added) {
    Backlog next = backlog.put(added);
    if (next.bytes() > Math.max(maxBytes(), backlog.bytes())) {
      throw LedgerLog.LOG.tooLarge(child.plan().name(), maxBytes());
    }
    return next;
  }

  private int maxBytes() {
    return (int) Math.min(HARD_LIMIT, (long) BACKLOG_SIZE_FACTOR * values().maxBytes());
  }

  /** Enters the child's own termination in the ledger; false if the ledger cannot take it. */
  public boolean terminate() {
    if (keeper.isFrozen()
        || (keeper.rules().isStateless() && !LedgerSection.fits(keeper.checkpoint()))
        || CallTransactions.isInReversibleConcurrentCallOf(context)) {
      return false;
    }
    terminationRequests.incrementAndGet();
    change(() -> events::terminatedByItself);
    return true;
  }

  /**
   * Commits a termination by another caller as if it were the child's own. The reminders remain until the end, because
   * an undeliverable message can cancel it. Called in the child's turn. Completes with whether it is replicated.
   */
  public CompletionStage<Boolean> terminateAfterOutbox() {
    if (!current().reminders().isEmpty()) {
      LedgerLog.LOG.remindersDeleted(child.plan().name());
    }
    return keeper.amend(events::terminatedByItself).thenApply(WriteOutcome::isSafe);
  }

  /**
   * Commits a termination that waits for the durable events alone, because it is forced or the child has no messages.
   * Called in the child's turn. Completes with whether it is replicated.
   */
  public CompletionStage<Boolean> terminateAfterEvents(boolean expired) {
    Backlog before = current().backlog();
    UnaryOperator<Ledger> termination = events.termination(current(), expired);
    return keeper
        .amend(ledger ->
            termination.apply(ledger).with(backlog -> backlog.without(entry -> !entry.isEvent())))
        .thenApplyAsync(
            outcome -> {
              scheduler.drain(before.without(PendingMessage::isEvent));
              return outcome.isSafe();
            },
            node.threads.callbacks());
  }

  /** The ledger with which the successor of this terminating entity starts. */
  public Ledger ofSuccessor(Ledger last) {
    return events.ofSuccessor(last, Ledger.strip(keeper.checkpoint()));
  }

  int terminationRequests() {
    return terminationRequests.get();
  }

  /** Throws unless this activation can commit a change of its ledger. */
  void checkWritable() {
    if (child.isInPreDestroy()) {
      throw LedgerLog.LOG.afterLastCommit(child.plan().name());
    } else if (keeper.isFrozen()) {
      throw context.outcomeUnknown(WriteOutcome.ACTIVATION_ENDED.description());

    } else if (keeper.rules().isStateless() && !LedgerSection.fits(keeper.checkpoint())) {
      throw LedgerLog.LOG.foreignState(child.plan().name());
    }
  }

  private void change(Supplier<UnaryOperator<Ledger>> validated) {
    try {
      checkWritable();
      if (CallTransactions.isInReversibleConcurrentCallOf(context)) {
        throw LedgerLog.LOG.concurrentRollback(child.plan().name());
      }
      keeper.ledger().change(validated.get());
    } catch (RuntimeException refused) {
      keeper.ledger().refused(refused);
      throw refused;
    }
    if (!CallTransactions.isInCallOf(context)) {
      keeper.markStale();
      scheduler.saveSoon();
    }
  }
}
