package io.supervised.engine.child;

import io.supervised.Child;
import io.supervised.engine.bean.OnDemand;
import io.supervised.engine.commit.CallTransactions;
import io.supervised.engine.commit.StateKeeper;
import io.supervised.engine.ledger.Attempts;
import io.supervised.engine.ledger.DeliveryRules;
import io.supervised.engine.ledger.Ledger;
import io.supervised.engine.ledger.LedgerLog;
import io.supervised.engine.ledger.MessageId;
import io.supervised.engine.ledger.PendingMessage;
import io.supervised.engine.ledger.Route;
import io.supervised.engine.ledger.StoredValues;
import io.supervised.engine.state.LedgerSection;
import io.supervised.engine.state.WriteOutcome;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Validates the reminders and messages of one activation and enters them in its ledger. Thread-safe. */
final class ChildLedger {
  private static final Duration LONGEST = ChronoUnit.MILLENNIA.getDuration();
  private static final String NAME = "The name of a reminder";

  private final LiveChild child;
  private final ChildHost host;
  private final StateKeeper keeper;
  private final DeliveryScheduler scheduler;
  private final ChildReceipts receipts;
  private final UUID stream = UUID.randomUUID();
  private final AtomicLong sequence = new AtomicLong();

  ChildLedger(LiveChild child, ChildHost host, StateKeeper keeper) {
    this.child = child;
    this.host = host;
    this.keeper = keeper;
    this.scheduler = new DeliveryScheduler(child, host, keeper);
    this.receipts = new ChildReceipts(child, host, keeper);
  }

  DeliveryScheduler scheduler() {
    return scheduler;
  }

  ChildReceipts receipts() {
    return receipts;
  }

  Ledger current() {
    return keeper.ledger().get();
  }

  StoredValues values() {
    return host.deliveries().values(child.bean().type());
  }

  DeliveryRules rules() {
    return host.deliveries().rules(child.bean().type());
  }

  MessageId nextId() {
    return new MessageId(stream, sequence.incrementAndGet());
  }

  /** A child is not passivated while a delivery is due, and does not expire while any is pending. */
  boolean keepsChildActive() {
    return child.bean().policy().onDemand().filter(OnDemand::sleeps).isPresent()
        ? current().work().due() <= child.now().toEpochMilli()
        : !current().messages().isEmpty();
  }

  void remindAfter(
      @Nullable String name, @Nullable Duration delay, boolean periodic, @Nullable Object message) {
    change(() -> {
      String checked = DeliveryRules.checkName(NAME, name);
      if (delay == null
          || delay.compareTo(LONGEST) > 0
          || (periodic && delay.compareTo(Duration.ofMillis(1)) < 0)) {
        throw LedgerLog.LOG.invalidTime(checked, String.valueOf(delay));
      }
      return reminder(
          new Route.ToSelf(checked, periodic ? delay.toMillis() : 0),
          delay.isNegative() ? child.now() : child.now().plus(delay),
          message);
    });
  }

  void remindAt(@Nullable String name, @Nullable Instant due, @Nullable Object message) {
    change(() -> {
      String checked = DeliveryRules.checkName(NAME, name);
      if (due == null || due.isAfter(child.now().plus(LONGEST))) {
        throw LedgerLog.LOG.invalidTime(checked, String.valueOf(due));
      }
      return reminder(
          new Route.ToSelf(checked, 0), due.isBefore(Instant.EPOCH) ? Instant.EPOCH : due, message);
    });
  }

  private UnaryOperator<Ledger> reminder(
      Route.ToSelf route, Instant due, @Nullable Object message) {
    if (message == null) {
      throw LedgerLog.LOG.noMessage();
    }
    var unused = values().receivers().find(message);
    long time = due.plusMillis(1).minusNanos(1).toEpochMilli(); // rounded up: never early
    PendingMessage reminder = new PendingMessage(
        nextId(),
        route,
        time,
        message.getClass().getName(),
        values().write(message),
        Attempts.startingAt(time));
    // Each activation repeats its callbacks, which must not postpone the reminder that woke it.
    boolean keepExisting = child.committing().isInitializing();
    return ledger ->
        keepExisting && ledger.messages().stream().anyMatch(each -> each.route().equals(route))
            ? ledger
            : bounded(ledger.discard(reminder.label()).add(reminder));
  }

  boolean cancelReminder(@Nullable String name) {
    String label = PendingMessage.labelOfReminder(DeliveryRules.checkName(NAME, name));
    boolean present = current().has(label);
    if (present) {
      change(() -> ledger -> ledger.discard(label));
    }
    return present;
  }

  void send(@Nullable Child<?> receiver, @Nullable Object message) {
    change(() -> {
      if (message == null) {
        throw LedgerLog.LOG.noMessage();
      }
      if (!(receiver instanceof Route.Receiver target)) {
        throw LedgerLog.LOG.invalidReceiver(String.valueOf(receiver));
      }
      Route route = target.routeFor(message);
      byte[] payload = values().write(message);
      return ledger -> {
        if (ledger.outbox().size() >= rules().outboxCapacity()) {
          throw LedgerLog.LOG.outboxFull(child.plan().name(), rules().outboxCapacity());
        }
        // The id is drawn under the ledger's lock, so that sequence numbers rise along the outbox.
        return bounded(ledger.add(new PendingMessage(
            nextId(),
            route,
            child.now().toEpochMilli(),
            message.getClass().getName(),
            payload,
            Attempts.startingAt(0))));
      };
    });
  }

  private Ledger bounded(Ledger ledger) {
    if (ledger.messageBytes() > values().maxBytes()) {
      throw LedgerLog.LOG.tooLarge(child.plan().name(), values().maxBytes());
    }
    return ledger;
  }

  /** Throws unless this activation can commit a change of its ledger. */
  void checkWritable() {
    if (keeper.isFrozen()) {
      throw child.committing().outcomeUnknown(WriteOutcome.ACTIVATION_ENDED.description());
    } else if (!host.rollout().allows(2)) {
      throw LedgerLog.LOG.needsLevel(child.plan().name(), host.rollout().level());
    } else if (keeper.rules().isStateless() && !LedgerSection.fits(keeper.checkpoint())) {
      throw LedgerLog.LOG.foreignState(child.plan().name());
    }
  }

  private void change(Supplier<UnaryOperator<Ledger>> validated) {
    try {
      checkWritable();
      if (CallTransactions.isInReversibleConcurrentCallOf(child.committing())) {
        throw LedgerLog.LOG.concurrentRollback(child.plan().name());
      }
      keeper.ledger().change(validated.get());
    } catch (RuntimeException refused) {
      keeper.ledger().refused(refused);
      throw refused;
    }
    if (!CallTransactions.isInCallOf(child.committing())) {
      keeper.markStale();
      scheduler.saveSoon();
    }
  }

  /** Logs the first and the last failure of a delivery, and returns it with its next attempt. */
  PendingMessage afterFailure(PendingMessage message, Throwable cause) {
    Attempts next = rules()
        .afterFailure(
            message.attempts(),
            Thrown.text(cause),
            !DeliveryRules.isTransient(cause),
            child.now().toEpochMilli());
    String name = child.plan().name();
    if (next.isParked()) {
      LedgerLog.LOG.parked(
          message.label(), message.type(), name, next.failures(), Thrown.printable(cause));
    } else if (next.failures() >= rules().maxAttempts()) {
      host.deliveries().delayed().add(name, 1);
    } else if (next.failures() == 1) {
      host.failures()
          .tell(
              child.bean().name(),
              cause,
              printable ->
                  LedgerLog.LOG.deliveryFailed(message.label(), message.type(), name, printable));
    }
    return message.with(next);
  }
}
