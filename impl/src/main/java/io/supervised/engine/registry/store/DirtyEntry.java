package io.supervised.engine.registry.store;

import io.supervised.engine.registry.store.backend.EntryChange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The newest unwritten change of a key, and the writers that wait for it. Guarded by its {@link WriteBacklog}. */
final class DirtyEntry {

  /**
   * A writer that waits for the store.
   *
   * @param stored runs once the store has the change, however late
   * @param overdue runs before that if the store fails or times out
   */
  record Waiter(EntryChange change, Runnable stored, Runnable overdue) {}

  private final List<Waiter> waiting = new ArrayList<>(1);
  private final List<Waiter> overdue = new ArrayList<>(0);
  private EntryChange change;
  private int ticksWaited;

  DirtyEntry(EntryChange change) {
    this.change = change;
  }

  EntryChange change() {
    return change;
  }

  void update(EntryChange next) {
    if (next.covers(change)) {
      change = next;
    }
  }

  void add(Waiter waiter) {
    waiting.add(waiter);
  }

  /** Whether a writer distinguishes a stored change from an overdue one. */
  boolean isConfirming() {
    return !overdue.isEmpty()
        || waiting.stream().anyMatch(waiter -> !waiter.stored().equals(waiter.overdue()));
  }

  /** Counts a tick of the watchdog, and returns for how many ticks a writer has been waiting. */
  int tick() {
    return waiting.isEmpty() ? 0 : ++ticksWaited;
  }

  /** Ends the wait. A notification implies those of older changes, which are dropped so that a long outage takes no memory. */
  void release(List<Runnable> callbacks) {
    for (Waiter waiter : waiting) {
      callbacks.add(waiter.overdue());
      if (!waiter.stored().equals(waiter.overdue())) { // else it has had its only notification
        overdue.removeIf(earlier -> waiter.change().covers(earlier.change()));
        overdue.add(waiter);
      }
    }
    waiting.clear();
    ticksWaited = 0;
  }

  /** Records a successful write, and returns whether the key is clean now. */
  boolean written(EntryChange written, List<Runnable> callbacks) {
    Predicate<Waiter> notified =
        waiter -> written.covers(waiter.change()) && callbacks.add(waiter.stored());
    overdue.removeIf(notified);
    waiting.removeIf(notified);
    ticksWaited = 0;
    return written.equals(change);
  }
}
