package io.supervised.cdi.transaction;

import io.supervised.engine.child.commit.CallerTransaction;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.function.Supplier;

/** The transaction that a registry has for the current thread. */
record ThreadTransaction(TransactionSynchronizationRegistry registry) implements CallerTransaction {

  /** The key of the resource that marks a transaction which the state of a child follows. */
  static final Object TRACKED = JtaTransaction.class;

  @Override
  public State state() {
    return switch (registry.getTransactionStatus()) {
      case Status.STATUS_ACTIVE -> State.ACTIVE;
      case Status.STATUS_MARKED_ROLLBACK -> State.DOOMED;
      default -> State.ENDED;
    };
  }

  @Override
  public boolean isTracked() {
    return hasAttachment(TRACKED);
  }

  @Override
  @SuppressWarnings("unchecked") // each key has one type
  public <T extends Completion> T attachment(Object key, Supplier<T> first) {
    T attached = (T) registry.getResource(key);
    if (attached == null) {
      attached = first.get();
      if (state() == State.ACTIVE) { // JTA refuses a synchronization otherwise
        registry.registerInterposedSynchronization(new Notification(attached));
      }
      registry.putResource(key, attached);
    }
    return attached;
  }

  @Override
  public boolean hasAttachment(Object key) {
    return state() != State.ENDED && registry.getResource(key) != null;
  }

  @Override
  public void setRollbackOnly() {
    if (state() == State.ACTIVE) {
      registry.setRollbackOnly();
    }
  }

  private record Notification(Completion completion) implements Synchronization {
    @Override
    public void beforeCompletion() {
      // The rows are written when they are sent, so that a refusal reaches the sender.
    }

    @Override
    public void afterCompletion(int status) {
      completion.completed(status == Status.STATUS_COMMITTED);
    }
  }
}
