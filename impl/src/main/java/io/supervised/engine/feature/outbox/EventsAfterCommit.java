package io.supervised.engine.feature.outbox;

import io.supervised.engine.child.commit.CallerTransaction;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Holds the cluster-wide events of one transaction until its commit. An event may be lost anyway, so it needs no row. Thread-safe. */
public final class EventsAfterCommit implements CallerTransaction.Completion, Executor {

  private final Queue<Runnable> sends = new ConcurrentLinkedQueue<>();

  private EventsAfterCommit() {}

  /** Returns what sends an event of this thread. An observer of a transaction that has ended sends at once. */
  public static Executor of(Optional<CallerTransaction> transaction) {
    return transaction
        .filter(present -> present.state() != CallerTransaction.State.ENDED)
        .<Executor>map(
            present -> present.attachment(EventsAfterCommit.class, EventsAfterCommit::new))
        .orElse(Runnable::run);
  }

  @Override
  public void execute(Runnable send) {
    sends.add(send);
  }

  @Override
  public void completed(boolean committed) {
    if (committed) {
      sends.forEach(Runnable::run);
    }
  }
}
