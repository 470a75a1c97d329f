package io.supervised.engine.child.delivery;

import io.supervised.NoSuchChildException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.engine.base.failure.MessageParser;
import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.commit.Refusals;
import io.supervised.engine.child.ledger.Attempts;
import io.supervised.engine.child.ledger.Attempts.Status;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.MessageId;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.Receivers;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.spi.Relay;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides and logs whether a failed delivery of one activation is retried, parked or undeliverable. Thread-safe. */
public final class DeliveryFailures {

  /** A cause remains if a rollback or an operator removes its message. */
  private static final int MAX_CAUSES = 10_000;

  private static final int MAX_OUTAGES = 1_000;

  private final HostedChild child;
  private final NodeDeliveries node;

  /** Until then, an attempt that the previous activation left in flight may still reach its receiver. */
  private final long unsettledUntil;

  /** The failures to pass to the {@code @Undeliverable} methods, by label. The ledger has only their text. */
  private final Map<String, Throwable> causes = new BoundedMap<>(MAX_CAUSES);

  /** The transient failures of each delivery, for its backoff. The next activation begins again at the shortest. */
  private final Map<MessageId, Integer> outages = new BoundedMap<>(MAX_OUTAGES);

  private volatile boolean stalledTermination;

  DeliveryFailures(HostedChild child, NodeDeliveries node, boolean inheritsAttempts) {
    this.child = child;
    this.node = node;
    this.unsettledUntil = inheritsAttempts ? now() + node.transport().deadline().toMillis() : 0;
  }

  /** The progress of a message after an attempt that began at the given time; empty if the message was applied nevertheless, or a {@link Relay} has lost its receiver. */
  Optional<Attempts> ofAttempt(PendingMessage message, Throwable cause, long begun) {
    if (message.isEvent()) { // it may be repeated, so a doubt does not matter
      return Optional.of(of(message, cause));
    } else if (cause instanceof NoSuchChildException
        && child.bean().type().isAnnotationPresent(Relay.class)) {
      return Optional.empty();
    } else if (child.isTerminating() && DeliveryRules.maySignalDeadlock(cause)) {
      stalledTermination = true;
    }
    Attempts before = message.attempts();
    if (cause instanceof OverloadedException
        && now() - begun > node.transport().deadline().toMillis() / 2) {
      // It has waited at its receiver, whose slots would be idle during a backoff.
      if (countOutage(message) >= rules().maxAttempts()) {
        node.delayed.add(child.plan().name(), 1);
      }
      return Optional.of(before.at(now()));
    } else if (cause instanceof OutcomeUnknownException) {
      before = before.with(Status.IN_DOUBT);
    } else if (before.status() == Status.IN_DOUBT) {
      if (cause instanceof NoSuchChildException && node.wasAppliedBeforeEnd(message)) {
        return Optional.empty();
      } else if (DeliveryRules.isRejection(cause) && begun >= unsettledUntil) {
        before = before.with(Status.NOT_APPLIED);
      } else if (DeliveryRules.isRejection(cause) && hasHandler(message)) {
        Attempts next = rules().afterFailure(before, text(cause), false, node.retryDelays(), now());
        return Optional.of(next.at(Math.max(next.next(), unsettledUntil)));
      }
    }
    return Optional.of(of(message.with(before), cause));
  }

  /** Whether a message of the terminating child has failed in a way that a deadlock would cause. */
  public boolean hasStalledTermination() {
    return stalledTermination;
  }

  /** The progress of any delivery after a failure. */
  Attempts of(PendingMessage message, Throwable cause) {
    int outage = DeliveryRules.isTransient(Refusals.reasonOf(cause)) ? countOutage(message) : 0;
    Attempts next = outage > 0
        ? rules().afterOutage(message.attempts(), text(cause), outage, node.retryDelays(), now())
        : rules().afterFailure(message.attempts(), text(cause), true, node.retryDelays(), now());
    String name = child.plan().name();
    if (next.isParked() && next.status() == Status.NOT_APPLIED && hasHandler(message)) {
      report(
          "undeliverable",
          cause,
          printable -> LedgerLog.LOG.undeliverable(
              message.label(), message.type(), name, next.failures(), printable));
      return undeliverable(message, cause);
    } else if (next.isParked()) {
      if (!message.attempts().isParked()) {
        report(
            "parked",
            cause,
            printable -> LedgerLog.LOG.parked(
                message.label(), message.type(), name, next.failures(), printable));
      }
    } else if (next.failures() + outage >= rules().maxAttempts()) {
      node.delayed.add(name, 1);
    } else if (outage == 1) {
      noticeOutage(message, Refusals.reasonOf(cause));
    } else if (outage == 0 && next.failures() == 1) {
      report(
          "delivery",
          cause,
          printable ->
              LedgerLog.LOG.deliveryFailed(message.label(), message.type(), name, printable));
    }
    return next;
  }

  /** By bean, because one cause usually affects all of its children. */
  private void report(String event, Throwable cause, Consumer<Throwable> log) {
    node.failures.report(child.bean().name(), event, cause, log);
  }

  /** Omits the message of the exception, whose advice is for a caller that must repeat the call itself. */
  private void noticeOutage(PendingMessage message, Throwable cause) {
    String kind = cause.getClass().getSimpleName()
        + MessageParser.idOf(cause).map(id -> " " + id).orElse("");
    node.failures.notice(
        child.bean().name(),
        kind,
        () -> LedgerLog.LOG.deliveryPostponed(
            message.label(), message.type(), child.plan().name(), kind));
    LedgerLog.LOG.debugf(cause, "delivery '%s' is postponed", message.label());
  }

  /** The innermost cause alone would tell an operator that an attempt did not run, although it ran in part. */
  private static String text(Throwable cause) {
    return Refusals.reasonOf(cause).equals(cause)
        ? Thrown.text(cause)
        : ChildLog.LOG.attemptInPart(Thrown.text(cause));
  }

  private synchronized int countOutage(PendingMessage message) {
    return outages.merge(message.id(), 1, Integer::sum);
  }

  /** Whether an {@code @Undeliverable} method can take the message. */
  boolean hasHandler(PendingMessage message) {
    Receivers handlers = node.undeliverableMethods(child.bean().type());
    if (handlers.methods().isEmpty() || message.isEvent()) {
      return false;
    }
    try {
      var _ = node.values(child.bean().type())
          .readMessage(message.payload(), handlers, node.lossGuard(child.bean()));
      return true;
    } catch (RuntimeException | LinkageError unfit) {
      LedgerLog.LOG.debugf(unfit, "no @Undeliverable method takes a %s", message.type());
      return false;
    }
  }

  /** The progress of a message that is passed to its {@code @Undeliverable} method. */
  synchronized Attempts undeliverable(PendingMessage message, Throwable cause) {
    causes.put(message.label(), cause);
    return new Attempts(0, now(), text(cause), Status.UNDELIVERABLE);
  }

  synchronized Throwable causeOf(PendingMessage undeliverable) {
    Throwable cause = causes.get(undeliverable.label());
    return cause != null
        ? cause
        : LedgerLog.LOG.recordedFailure(undeliverable.attempts().lastFailure());
  }

  synchronized void handled(PendingMessage undeliverable) {
    causes.remove(undeliverable.label());
  }

  private DeliveryRules rules() {
    return node.rules(child.bean().type());
  }

  private long now() {
    return node.clock().millis();
  }
}
