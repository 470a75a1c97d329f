package io.supervised.engine.registry.store;

import io.supervised.engine.base.limit.Threshold;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.store.DirtyEntry.Waiter;
import io.supervised.engine.registry.store.backend.EntryChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The entries that the store lacks. A key stays dirty until its newest change is written, and is in one of three queues: awaited by a writer,
 * behind (no writer waits), or isolated (retried alone, because it was part of a batch that failed).
 *
 * <p>Thread-safe. Callbacks of waiters run outside the lock.
 */
final class WriteBacklog {

  private static final int BATCH_ENTRIES = 512;
  private static final int BATCH_BYTES = 4 << 20;

  private final Map<String, DirtyEntry> awaited = new LinkedHashMap<>();
  private final Map<String, DirtyEntry> behind = new LinkedHashMap<>();
  private final Map<String, DirtyEntry> isolated = new LinkedHashMap<>();

  /** Runs after all confirmations of a message, so that their writes form one batch. */
  private final Runnable signal = this::signal;

  private boolean suspended;
  private boolean woken;

  /** The number of queued keys below which a new one need not wake the writer. */
  private int wanted;

  private ToIntFunction<EntryChange> derivedBytes = change -> 0;

  /** Makes the size of a batch include an estimate of what the backend derives from each change. */
  synchronized void includeDerived(ToIntFunction<EntryChange> bytes) {
    derivedBytes = bytes;
  }

  /** Marks a key dirty without waiting for it. */
  synchronized void add(EntryChange change) {
    enqueue(change, behind);
  }

  /** Marks a key dirty, and notifies the waiter of the outcome. */
  void add(Waiter waiter) {
    List<Runnable> callbacks = new ArrayList<>();
    synchronized (this) {
      DirtyEntry entry = enqueue(waiter.change(), suspended ? behind : awaited);
      entry.add(waiter);
      if (suspended) {
        entry.release(callbacks);
      }
    }
    callbacks.forEach(Runnable::run);
  }

  private DirtyEntry enqueue(EntryChange change, Map<String, DirtyEntry> queue) {
    String key = change.key();
    DirtyEntry entry = Objects.requireNonNullElseGet(find(key), () -> new DirtyEntry(change));
    entry.update(change);
    if (TombstoneHorizon.isKey(key) && !(behind.isEmpty() && isolated.isEmpty())) {
      remove(key);
      isolated.put(key, entry); // see isolated()
    } else if (!isolated.containsKey(key) && !awaited.containsKey(key)) {
      behind.remove(key);
      queue.put(key, entry);
    }
    if (queued() >= wanted && !Batch.deferOnThisThread(signal)) {
      notifyAll();
    }
    return entry;
  }

  private synchronized void signal() {
    notifyAll();
  }

  private @Nullable DirtyEntry find(String key) {
    return awaited.getOrDefault(key, behind.getOrDefault(key, isolated.get(key)));
  }

  private void remove(String key) {
    awaited.remove(key);
    behind.remove(key);
    isolated.remove(key);
  }

  /** Waits until so many keys or a full batch are queued, the time has passed, or {@link #wake} is called. For the one thread that writes. */
  synchronized void awaitQueued(int keys, Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    wanted = Math.min(keys, BATCH_ENTRIES);
    try {
      while (!woken && queued() < wanted && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } finally {
      wanted = 0;
    }
  }

  /** Waits for a dirty key or {@link #wake}, and returns the next batch, which stays dirty. It is empty if the wait ends without one. */
  synchronized List<EntryChange> nextBatch(Duration timeout) throws InterruptedException {
    awaitQueued(1, timeout);
    Map<String, EntryChange> batch = new LinkedHashMap<>();
    long bytes = 0;
    for (Map<String, DirtyEntry> queue : List.of(awaited, behind)) {
      Iterator<DirtyEntry> entries = queue.values().iterator();
      while (entries.hasNext()
          && batch.size() < Threshold.STORE_BATCH.or(BATCH_ENTRIES)
          && bytes < BATCH_BYTES) {
        EntryChange change = entries.next().change();
        // a state means nothing without the start or termination that it belongs to
        String child = RegistryKey.childOf(change.key());
        DirtyEntry decision = awaited.getOrDefault(child, behind.get(child));
        if (decision != null) {
          batch.put(child, decision.change());
        }
        batch.put(change.key(), change);
        bytes += change.entry().length + derivedBytes.applyAsInt(change);
      }
    }
    return List.copyOf(batch.values());
  }

  /** From now on {@link #nextBatch} does not wait. */
  synchronized void wake() {
    woken = true;
    notifyAll();
  }

  void written(List<EntryChange> changes) {
    notifying(callbacks -> changes.forEach(change -> written(change, callbacks)));
  }

  /** Drops a change as if it were written, unless its acknowledgement depends on the store. Returns whether it has. */
  boolean dropUnlessConfirming(EntryChange change) {
    AtomicBoolean dropped = new AtomicBoolean();
    notifying(callbacks -> {
      DirtyEntry entry = find(change.key());
      if (entry == null || !entry.isConfirming()) {
        written(change, callbacks);
        dropped.set(true);
      }
    });
    return dropped.get();
  }

  private void written(EntryChange change, List<Runnable> callbacks) {
    DirtyEntry entry = find(change.key());
    if (entry != null) {
      boolean hasWaiters = !behind.containsKey(change.key()) && !suspended;
      remove(change.key());
      if (!entry.written(change, callbacks)) { // to the tail, or busy keys would starve the others
        boolean horizon = TombstoneHorizon.isKey(change.key());
        (horizon ? isolated : hasWaiters ? awaited : behind).put(change.key(), entry);
      }
    }
  }

  synchronized void isolate(EntryChange change) {
    DirtyEntry entry = find(change.key());
    if (entry != null) {
      remove(change.key());
      isolated.put(change.key(), entry);
      notifyAll();
    }
  }

  /** The isolated changes that may be written now. A {@link TombstoneHorizon} hides children that were not rewritten before it, so it waits for them. */
  synchronized List<EntryChange> isolated() {
    boolean holdHorizons = !behind.isEmpty()
        || isolated.values().stream()
            .map(DirtyEntry::change)
            .anyMatch(change -> !change.removal() && !RegistryKey.isState(change.key()));
    return isolated.values().stream()
        .map(DirtyEntry::change)
        .filter(change -> !holdHorizons || !TombstoneHorizon.isKey(change.key()))
        .toList();
  }

  /** Ends the wait for one key. */
  void release(String key) {
    notifying(
        callbacks -> Optional.ofNullable(find(key)).ifPresent(entry -> entry.release(callbacks)));
  }

  /** Counts a tick of the watchdog, and returns the isolated changes for which a writer has waited longer than the limit. */
  synchronized List<EntryChange> tick(int limit) {
    List<EntryChange> late = new ArrayList<>();
    for (DirtyEntry entry : isolated.values()) {
      if (entry.tick() > limit) {
        late.add(entry.change());
      }
    }
    return late;
  }

  /** Ends all waits, and lets no writer wait until {@link #resume}. */
  void suspend() {
    notifying(callbacks -> {
      suspended = true;
      awaited.values().forEach(entry -> entry.release(callbacks));
      isolated.values().forEach(entry -> entry.release(callbacks));
      awaited.forEach(
          (key, entry) -> (TombstoneHorizon.isKey(key) ? isolated : behind).put(key, entry));
      awaited.clear();
    });
  }

  synchronized void resume() {
    suspended = false;
  }

  /** Waits until no entry is behind, unless the store fails first. */
  synchronized void awaitCatchUp() {
    Waits.untilInterrupted(() -> {
      while (!behind.isEmpty() && !suspended) {
        wait();
      }
    });
  }

  synchronized boolean isSuspended() {
    return suspended;
  }

  synchronized boolean isBehind() {
    return !behind.isEmpty();
  }

  /** The number of dirty keys that are not isolated. */
  synchronized int queued() {
    return awaited.size() + behind.size();
  }

  synchronized int size() {
    return queued() + isolated.size();
  }

  private void notifying(Consumer<List<Runnable>> update) {
    List<Runnable> callbacks = new ArrayList<>();
    synchronized (this) {
      update.accept(callbacks);
      notifyAll();
    }
    callbacks.forEach(Runnable::run);
  }
}
