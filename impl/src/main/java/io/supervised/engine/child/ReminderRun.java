package io.supervised.engine.child;

import io.supervised.engine.bean.ForwardingInstance;
import io.supervised.engine.bean.InstanceFactory.Instance;
import io.supervised.engine.commit.HeldReply;
import io.supervised.engine.ledger.PendingMessage;
import io.supervised.engine.ledger.StoredValues;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Mailbox task that fires the earliest reminder if it is due. The commit of the handler removes or advances the reminder.
 *
 * @param done gets whether a reminder was fired, successfully or not
 */
record ReminderRun(LiveChild child, ChildHost host, Consumer<Boolean> done) implements Delivery {
  @Override
  public void refuse(Refusal reason) {
    done.accept(false);
  }

  @Override
  public boolean acceptsHeldReply() {
    return true;
  }

  @Override
  public void perform(Instance instance) {
    Optional<PendingMessage> due = child
        .ledger()
        .current()
        .nextReminder()
        .filter(reminder -> reminder.attempts().next() <= child.now().toEpochMilli());
    if (due.isEmpty() || host.isStoreRefusing()) {
      done.accept(false);
    } else {
      child.care().run(() -> fire(due.get()));
    }
  }

  private void fire(PendingMessage reminder) {
    try {
      StoredValues values = child.ledger().values();
      Object message = values.readMessage(reminder.payload());
      child.committing().awaitOutput();
      Object result = child
          .calls()
          .watched(new Consuming(child, reminder))
          .invoke(values.receivers().find(message), new Object[] {message});
      if (result instanceof HeldReply committed) {
        var unused =
            committed.whenComplete((value, unconfirmed) -> done.accept(unconfirmed == null));
      } else if (result instanceof CompletionStage<?> stage) { // completes within the turn
        var unused = stage.whenComplete((value, failure) -> ended(reminder, failure));
      } else {
        done.accept(true);
      }
    } catch (InvocationTargetException thrown) {
      ended(reminder, thrown.getTargetException());
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      ended(reminder, failed);
    }
  }

  private void ended(PendingMessage reminder, @Nullable Throwable failure) {
    if (failure == null || host.deliveries().isUnconfirmed(failure)) {
      done.accept(failure == null);
      return;
    }
    PendingMessage retry = child.ledger().afterFailure(reminder, failure);
    var unused = child
        .requireKeeper()
        .amend(ledger -> ledger.replace(reminder.id(), retry))
        .thenAccept(outcome -> done.accept(outcome.isSafe()));
  }

  /** If the handler has cancelled or replaced the reminder, the id is gone and the receipt changes nothing. */
  private record Consuming(LiveChild child, PendingMessage reminder) implements ForwardingInstance {
    @Override
    public Instance instance() {
      return child.committing();
    }

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      return child.committing().commit(method, arguments, (result, thrown) -> {
        PendingMessage next =
            reminder.nextOccurrence(child.ledger().nextId(), child.now().toEpochMilli());
        child.requireKeeper().ledger().change(ledger -> ledger.replace(reminder.id(), next));
      });
    }
  }
}
