package io.supervised.engine.child.executor;

import io.supervised.engine.base.thread.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the running reminders, messages, observers and timers of a node, so that threads remain for calls. A lane gets
 * a slot only while it has fewer than are free, so one slow bean takes half of them, and the next one half of the rest.
 *
 * <p>A lane reaches that share gradually, and only while the node's writes stay fast. More work in flight helps a bean that
 * waits for another service, but on a saturated cluster it only delays the calls. Work that lasts much longer than a write does wait for something
 * else, so its lane reaches the share at once. Thread-safe.
 */
public final class BackgroundSlots {

  /** This much work of a lane runs at once, and is enough to fill the batches of the store. */
  static final int MIN_WINDOW = 32;

  /** With this growth in each tick, a lane has its share after five seconds, and overshoots little. */
  private static final int WINDOW_STEP = 2;

  private static final long TICK_MILLIS = 25;

  /** A write that outlasts this many ticks waits in a queue, so each further one halves the windows. */
  private static final int SLOW_TICKS = 8;

  /** Work that takes this many ticks on average is not waiting for writes, so each tick doubles its window. */
  private static final int LONG_WORK_TICKS = 2 * SLOW_TICKS;

  /** The work of one bean that shares a limit. */
  public record Lane(Class<?> bean, int limit) {}

  private static final class Usage {
    final Set<Consumer<Slot>> waiting = new LinkedHashSet<>();
    int running;
    int window = MIN_WINDOW;
    int endedInTick;
  }

  private final Executor executor;
  private final Map<Lane, Usage> lanes = new HashMap<>();
  private final Scheduler timer;
  private int free;

  /** Whether a tick is scheduled, because a lane has a backlog. */
  private volatile boolean pacing;

  /** Whether the one write that is being timed is in flight. */
  private final AtomicBoolean timing = new AtomicBoolean();

  private final AtomicInteger ticksOfWrite = new AtomicInteger();

  /** The executor passes slots to their waiters, and must not reject. */
  BackgroundSlots(int slots, Executor executor, Scheduler timer) {
    this.timer = timer;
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

  public synchronized boolean isWaiting(Lane lane, Consumer<Slot> waiter) {
    return usageOf(lane).waiting.contains(waiter);
  }

  /** Has no effect if the waiter has got its slot. */
  public synchronized void withdraw(Lane lane, Consumer<Slot> waiter) {
    usageOf(lane).waiting.remove(waiter);
  }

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
    return usage.running < Math.min(usage.window, shareOf(lane));
  }

  private int shareOf(Lane lane) {
    return Math.min(lane.limit(), free);
  }

  private boolean isHeldByWindow(Lane lane, Usage usage) {
    return !usage.waiting.isEmpty() && usage.running < shareOf(lane);
  }

  /** Takes each write of a state, to learn whether the cluster keeps up. */
  public void observe(CompletionStage<?> write) {
    if (pacing && timing.compareAndSet(false, true)) {
      ticksOfWrite.set(0);
      var _ = write.whenComplete((outcome, failure) -> timing.set(false));
    }
  }

  private void adjustWindows() {
    pacing = false;
    int ticks = timing.get() ? ticksOfWrite.incrementAndGet() : 0;
    lanes.forEach((lane, usage) -> {
      if (ticks > SLOW_TICKS) {
        usage.window = Math.max(MIN_WINDOW, usage.window / 2);
      } else if (ticks < SLOW_TICKS && isHeldByWindow(lane, usage)) {
        boolean lastsLong = ticks <= 1 && usage.endedInTick * LONG_WORK_TICKS < usage.running;
        usage.window =
            lastsLong ? Math.max(usage.window, 2 * usage.running) : usage.window + WINDOW_STEP;
      }
    });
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
        if (usage.running == 0) {
          usage.window = MIN_WINDOW;
        } else if (!pacing && !usage.waiting.isEmpty() && usage.running >= MIN_WINDOW) {
          timer.after(TICK_MILLIS, () -> grantAfter(this::adjustWindows));
          pacing = true;
          lanes.values().forEach(each -> each.endedInTick = 0);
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
          usage.endedInTick++;
          free++;
        }
      });
    }
  }
}
