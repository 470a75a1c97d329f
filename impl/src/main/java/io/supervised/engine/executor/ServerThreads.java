package io.supervised.engine.executor;

import io.supervised.engine.log.ChildLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Submits tasks to the managed threads of a server, which may hold tasks back until the application has started, be exhausted, or be shut
 * down.
 *
 * <p>They are used only while they are known to work: from the time a probe has run on one of them until a task is rejected or has waited
 * too long. The waiting tasks and all later ones then run on the node's own threads, until another probe has run. A task is therefore never
 * lost, and a task that waits for another never waits for the server. Only the {@code handing} thread ever runs code of the server.
 * Thread-safe.
 */
final class ServerThreads implements AutoCloseable {

  private static final long PATIENCE_MILLIS = 500;
  private static final long LOOK_MILLIS = 50;
  private static final long PROBE_MILLIS = 1_000;
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ServerExecutor serverExecutor;
  private final ClassLoader loader;
  private final Executor handing;
  private final ScheduledExecutorService timer;
  private final Queue<TaskHandOff> offers = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean usable = new AtomicBoolean();
  private final AtomicBoolean watched = new AtomicBoolean();
  private volatile boolean closed;
  private long quietUntil = System.nanoTime();

  /**
   * Starts probing the managed executor.
   *
   * @param handing a thread of the node that submits tasks to the server, which may block it indefinitely
   */
  ServerThreads(
      ServerExecutor serverExecutor,
      ClassLoader loader,
      Executor handing,
      ScheduledExecutorService timer) {
    this.serverExecutor = serverExecutor;
    this.loader = loader;
    this.handing = handing;
    this.timer = timer;
    probe();
  }

  private void probe() {
    InterruptibleTask probe = new InterruptibleTask(() -> usable.set(!closed), loader, over -> {});
    TaskHandOff offer = new TaskHandOff(probe, task -> {});
    try {
      handing.execute(() -> {
        if (!isGiven(offer, serverExecutor.tasks())) {
          later(this::probe, PROBE_MILLIS);
        }
      });
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.trace("cannot probe the managed executor", noThread);
      later(this::probe, PROBE_MILLIS);
    }
  }

  /** Runs a finite task. If {@code own} is needed immediately and has no thread, its exception propagates. */
  void run(InterruptibleTask interruptible, Executor own) {
    run(interruptible, serverExecutor.tasks(), own);
  }

  /** Runs a task that may last as long as its child. */
  void runLoop(InterruptibleTask interruptible, Executor own) {
    run(interruptible, serverExecutor.loops(), own);
  }

  private void run(InterruptibleTask interruptible, Executor lent, Executor own) {
    TaskHandOff offer = new TaskHandOff(interruptible, own);
    if (!usable.get()) {
      offer.takeBack();
      return;
    }
    offers.add(offer);
    watch();
    try {
      handing.execute(() -> give(offer, lent));
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.trace(
          "cannot submit a task to the managed executor, the node will run it", noThread);
    }
    if (closed) {
      takeBack();
    }
  }

  private void give(TaskHandOff offer, Executor lent) {
    if (!offer.isTaken() && !isGiven(offer, lent)) {
      takeBack();
    }
  }

  private boolean isGiven(TaskHandOff offer, Executor lent) {
    try {
      offer.to(lent);
      return true;
    } catch (RuntimeException | Error refused) {
      ChildLog.LOG.tracef(refused, "the executor '%s' rejected a task", serverExecutor.name());
      leaveAlone(refused);
      return false;
    }
  }

  private void leaveAlone(Throwable reason) {
    if (usable.compareAndSet(true, false) && !closed) {
      report(reason);
      later(this::probe, PROBE_MILLIS);
    }
  }

  private synchronized void report(Throwable reason) {
    long now = System.nanoTime();
    if (now - quietUntil >= 0) {
      quietUntil = now + QUIET_NANOS;
      ChildLog.LOG.executorNotUsed(serverExecutor.name(), reason);
    }
  }

  private void watch() {
    if (watched.compareAndSet(false, true)) {
      later(this::look, LOOK_MILLIS);
    }
  }

  private void look() {
    watched.set(false);
    TaskHandOff oldest = oldest();
    if (oldest != null && oldest.nanos() > TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS)) {
      leaveAlone(new RejectedExecutionException(
          "a task has waited for " + PATIENCE_MILLIS + " ms and has not started"));
      takeBack();
    }
    if (!offers.isEmpty()) {
      watch();
    }
  }

  private @Nullable TaskHandOff oldest() {
    TaskHandOff oldest = offers.peek();
    while (oldest != null && oldest.isTaken()) {
      offers.poll();
      oldest = offers.peek();
    }
    return oldest;
  }

  /**
   * Moves the waiting tasks to the node's own threads. A task that gets none stays queued, and runs on whichever thread is available first.
   */
  private void takeBack() {
    List<TaskHandOff> kept = new ArrayList<>();
    for (TaskHandOff offer = offers.poll(); offer != null; offer = offers.poll()) {
      try {
        offer.takeBack();
      } catch (RuntimeException | Error noThread) {
        ChildLog.LOG.trace("a task has no thread yet", noThread);
        kept.add(offer);
      }
    }
    if (!closed) {
      offers.addAll(kept);
    }
  }

  private void later(Runnable task, long millis) {
    try {
      var unused = timer.schedule(task, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException ended) {
      ChildLog.LOG.trace("managed executor not checked: the node has stopped", ended);
    }
  }

  /** Stops using the managed threads. Tasks that have not started run on the node's own threads, if any remain. */
  @Override
  public void close() {
    closed = true;
    usable.set(false);
    takeBack();
  }
}
