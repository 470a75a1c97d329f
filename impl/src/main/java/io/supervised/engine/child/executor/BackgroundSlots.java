package io.supervised.engine.child.executor;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the running reminders, messages, observers and timers of a node, so that threads remain for calls. A lane gets
 * a slot only while it has fewer than are free, so one slow bean takes half of them, and the next one half of the rest.
 * Thread-safe.
 */
public final class BackgroundSlots {

  /** The work of one bean that shares a limit. */
  public record Lane(Class<?> bean, int limit) {}

  private static final class Usage {
    final Set<Consumer<Slot>> waiting = new LinkedHashSet<>();
    int running;
  }

  private final Executor executor;
  private final Map<Lane, Usage> lanes = new HashMap<>();
  private int free;

  /** The executor passes slots to their waiters, and must not reject. */
  BackgroundSlots(int slots, Executor executor) {
    this.free = slots;
    this.executor = executor;
  }

  /** Returns null if the work must wait. */
  public synchronized @Nullable Slot tryAcquire(Lane lane) {
    Usage usage = usageOf(lane);
    return usage.waiting.isEmpty() && hasRoom(lane, usage) ? new Slot(usage) : null;
  }

  /** Passes a slot to a waiter when its turn comes. A waiter that equals a waiting one is ignored. */
  public void acquire(Lane lane, Consumer<Slot> waiter) {
    grantAfter(() -> usageOf(lane).waiting.add(waiter));
  }

  public synchronized boolean isWaiting(Lane lane, Consumer<Slot> waiter) { return usageOf(lane).waiting.contains(waiter); }

  /** Has no effect if the waiter has got its slot. */
  public synchronized void withdraw(Lane lane, Consumer<Slot> waiter) { usageOf(lane).waiting.remove(waiter); }

  /** Runs each task in a slot. */
  public Executor executor(Lane lane) {
    return task -> acquire(lane, slot -> {
      try {
        task.run();
      } finally {
        slot.release();
      }
    });
  }

  private Usage usageOf(Lane lane) {
    return lanes.computeIfAbsent(lane, first -> new Usage());
  }

  private boolean hasRoom(Lane lane, Usage usage) {
    return usage.running < Math.min(lane.limit(), free);
  }

  private void grantAfter(Runnable change) {
    List<Runnable> grants = new ArrayList<>();
    synchronized (this) {
      change.run();
      lanes.forEach((lane, usage) -> {
        for (Iterator<Consumer<Slot>> queue = usage.waiting.iterator();
            queue.hasNext() && hasRoom(lane, usage);
            queue.remove()) {
          Consumer<Slot> waiter = queue.next();
          Slot slot = new Slot(usage);
          grants.add(() -> waiter.accept(slot));
        }
      });
    }
    grants.forEach(executor::execute);
  }

  /** The permission to run one piece of work. */
  public final class Slot {
    private final Usage usage;
    private boolean released;

    private Slot(Usage usage) {
      this.usage = usage;
      usage.running++;
      free--;
    }

    /** Has no effect the second time. */
    public void release() {
      grantAfter(() -> {
        if (!released) {
          released = true;
          usage.running--;
          free++;
        }
      });
    }
  }
}
