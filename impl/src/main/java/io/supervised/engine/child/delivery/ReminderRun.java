package io.supervised.engine.child.delivery;

import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CallCommit.HeldReply;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Attempts;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.Receivers;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.codec.OtherReleaseException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Mailbox task that passes the earliest reminder or undeliverable message to its method, if it is due. The commit of
 * that method removes the entry, or advances a periodic reminder.
 *
 * @param done gets whether a method has run, successfully or not
 * @param attempt the entry whose method has begun, until its failure is recorded
 */
record ReminderRun(
    HostedChild child,
    DeliveryContext context,
    ChildLedger ledger,
    NodeDeliveries node,
    Consumer<Boolean> done,
    AtomicReference<@Nullable PendingMessage> attempt)
    implements Delivery {

  ReminderRun(
      HostedChild child,
      DeliveryContext context,
      ChildLedger ledger,
      NodeDeliveries node,
      Consumer<Boolean> done) {
    this(child, context, ledger, node, done, new AtomicReference<>());
  }

  @Override
  public void refuse(Refusal reason) {
    done.accept(false);
  }

  @Override
  public Background background() {
    return Background.DELIVERY;
  }

  @Override
  public boolean acceptsHeldReply() {
    return true;
  }

  @Override
  public void perform(Instance instance) {
    Optional<PendingMessage> due =
        ledger.current().nextLocal().filter(entry -> entry.nextAttempt() <= now());
    if (due.isEmpty() || child.isStoreRefusing() || child.isNodeLeaving()) {
      done.accept(false);
    } else {
      child.runInContext(() -> fire(due.get()));
    }
  }

  @Override
  public void abandon(@Nullable Throwable overrun) {
    if (overrun != null) {
      ended(overrun);
    }
  }

  private void fire(PendingMessage entry) {
    attempt.set(entry);
    try {
      node.attemptStarted(child.bean(), entry);
      Object result = invoke(entry);
      if (result instanceof HeldReply committed) {
        var _ = committed.whenComplete((value, unconfirmed) -> done.accept(unconfirmed == null));
      } else if (result instanceof CompletionStage<?> stage) { // completes within the turn
        var _ = stage.whenComplete((value, failure) -> ended(failure));
      } else {
        done.accept(true);
      }
    } catch (InvocationTargetException thrown) {
      ended(thrown.getTargetException());
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      ended(failed);
    }
  }

  private @Nullable Object invoke(PendingMessage entry)
      throws IllegalAccessException, InvocationTargetException {

    StoredValues values = ledger.values();
    Receivers methods = entry.isUndeliverable()
        ? node.undeliverableMethods(child.bean().type())
        : values.receivers();
    Object message = node.readMessage(child.plan().name(), child.bean(), entry.payload(), methods);
    context.awaitOutput();
    if (!entry.isUndeliverable()) {
      return consume(entry, methods.find(message), new Object[] {message});
    }
    boolean wasTerminating = child.isTerminating();
    try {
      Object result = consume(
          entry, methods.find(message), new Object[] {message, ledger.failures().causeOf(entry)});
      ledger.failures().handled(entry);
      return result;
    } finally {
      if (wasTerminating && !child.isTerminating()) {
        LedgerLog.LOG.terminationCancelled(child.plan().name());
        context.reload(); // restarts its work loop and timers
      }
    }
  }

  private void ended(@Nullable Throwable failure) {
    PendingMessage entry = attempt.getAndSet(null);
    if (entry == null) {
      return; // it was abandoned
    } else if (failure != null && !child.workEnd().isFailure()) {
      child
          .stopReason()
          .ifPresent(why -> WorkLog.LOG.cutShort(
              child.plan().name(), why, "the delivery of '" + entry.label() + "'"));
      done.accept(false);
      return;
    } else if (failure == null
        || node.isUnconfirmed(failure)
        || failure instanceof UnitConflictException
        || (failure instanceof OtherReleaseException other && other.isMoving())) {
      done.accept(failure == null);
      return;
    }
    Attempts next = ledger.failures().of(entry, failure);
    long now = now();
    var _ = child
        .requireKeeper()
        .amend(current ->
            current.with(backlog -> backlog.update(entry, present -> present.failed(next, now))))
        .thenAccept(outcome -> done.accept(outcome.isSafe()));
  }

  private long now() {
    return child.now().toEpochMilli();
  }

  /** If the method has cancelled or replaced the reminder, the id is gone and the receipt changes nothing. */
  private @Nullable Object consume(
      PendingMessage entry, Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    StateKeeper keeper = child.requireKeeper();
    int requests = ledger.terminationRequests();
    return context.deliver(this, method, arguments, (result, thrown) -> {
      // What an @Undeliverable method returns to a terminating child must not be deleted with it.
      if (child.isTerminating()
          && ledger.terminationRequests() == requests
          && keeper.hasChangedState()) {
        keeper.ledger().change(current -> current.withTermination(false));
      }
      PendingMessage next = entry.nextOccurrence(ledger.nextId(), child.now().toEpochMilli());
      keeper
          .ledger()
          .change(current -> current.with(backlog -> backlog.update(entry, any -> next)));
    });
  }
}
