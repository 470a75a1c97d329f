package io.supervised.engine.child.executor;

import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.executor.ThreadKind.Makers;
import io.supervised.engine.child.executor.ThreadKind.ThreadMaker;
import io.supervised.engine.child.log.ChildLog;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The threads of children and calls: a bounded pool that starts and stops children, pools for calls, for user callbacks and for internal
 * callbacks, a sender thread for each lagging process, and a thread for each work loop. If the server provides managed threads, user code
 * runs on those. A simulation overrides the executors and the timer.
 */
@SuppressWarnings("this-escape") // the pools call these methods only for later tasks
public class ChildThreads implements AutoCloseable {

  static final int POOL_SIZE = 64;
  static final int MAX_CALLS = 1_000;
  static final long CALLBACKS_MILLIS = 1_000;
  private static final int INTERNAL_CALLBACK_THREADS = 8;
  private static final long IDLE_SECONDS = 10;

  private final String prefix;
  private final Makers makers;
  private final ScheduledExecutorService timer;
  private final ThreadPoolExecutor pool;
  private final ThreadPoolExecutor forCalls;
  private final ThreadPoolExecutor forCallbacks;
  private final ThreadPoolExecutor forInternalCallbacks;
  private final ThreadPoolExecutor forForked;
  private final ThreadPoolExecutor senders;
  private final ThreadPoolExecutor submitter;
  private final ElasticPool calls;
  private final ElasticPool callbacks;
  private final ElasticPool starts;
  private final ElasticPool internalCallbacks;
  private final StartQueue startQueue;
  private final BackgroundSlots background =
      new BackgroundSlots(MAX_CALLS * 4 / 5, this::callBack, (millis, task) -> {
        var _ = trySchedule(task, millis);
      });
  private final ClassLoader loader;
  private final Optional<ChildExecutors> managedExecutors;
  private final AtomicLong numbers = new AtomicLong();
  private volatile Runnable afterCallback = () -> {};
  private volatile boolean closed;

  /**
   * Creates pools that start their threads on demand.
   *
   * @param serverExecutor runs user code while it is usable; all other work runs on the node's own threads
   * @param loader the application's class loader
   */
  public ChildThreads(
      String prefix,
      Makers makers,
      Optional<ServerExecutor> serverExecutor,
      ClassLoader loader,
      ScheduledExecutorService timer) {
    this.prefix = prefix;
    this.makers = makers;
    this.loader = loader;
    this.timer = timer;
    this.pool = pool(POOL_SIZE, "worker-");
    this.forInternalCallbacks = pool(INTERNAL_CALLBACK_THREADS, "ending-");
    this.forCalls = threadPerTaskPool(MAX_CALLS, "call-", makers.calls());
    this.forCallbacks = threadPerTaskPool(MAX_CALLS, "callback-", makers.others());
    this.forForked = threadPerTaskPool(Integer.MAX_VALUE, "task-", makers.calls());
    this.senders = threadPerTaskPool(Integer.MAX_VALUE, "sender-", makers.others());
    this.submitter = pool(1, "handing-");
    this.managedExecutors = serverExecutor.map(each -> ChildExecutors.of(
        new ServerThreads(each, loader, submitter, timer), loader, pool, forCalls, forCallbacks));
    int spares = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    this.starts = new ElasticPool(spares, pool, timer);
    this.startQueue = new StartQueue(2 * spares, this::execute, (millis, task) -> {
      var _ = schedule(task, millis);
    });
    this.internalCallbacks = new ElasticPool(spares, forInternalCallbacks, timer);
    this.calls = new ElasticPool(
        spares, managedExecutors.<Executor>map(ChildExecutors::calls).orElse(forCalls), timer);
    this.callbacks = new ElasticPool(
        spares,
        managedExecutors.map(ChildExecutors::callbacksOrFallback).orElse(forCallbacks),
        timer);
  }

  private ThreadPoolExecutor threadPerTaskPool(int maxThreads, String name, ThreadMaker maker) {
    return ThreadPools.growing(maxThreads, IDLE_SECONDS * 1_000L, numbered(name, maker));
  }

  private ThreadFactory numbered(String name, ThreadMaker maker) {
    return task -> maker.make(prefix + name + numbers.incrementAndGet(), task);
  }

  /** A pool with a queue, in which a task that follows another one at once need not wake a thread. */
  private ThreadPoolExecutor pool(int size, String name) {
    ThreadPoolExecutor created = new ThreadPoolExecutor(
        size,
        size,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        numbered(name, makers.others()));
    created.allowCoreThreadTimeOut(true);
    return created;
  }

  public void execute(Runnable task) {
    managedExecutors.<Executor>map(ChildExecutors::starts).orElse(starts).execute(task);
  }

  /** Passes the starts of children to {@link #execute}. */
  public StartQueue startQueue() {
    return startQueue;
  }

  public BackgroundSlots background() {
    return background;
  }

  /** Runs calls, and rejects them once all threads have been blocked for two seconds. */
  public Executor calls() {
    return calls;
  }

  /** Runs user callbacks on the completion of calls, which may wait for other calls. Never rejects or blocks. */
  public Executor callbacks() {
    return this::callBack;
  }

  /** Sets what cleans a thread after each callback. Called before any child starts. */
  public void afterEachCallback(Runnable cleanUp) {
    afterCallback = cleanUp;
  }

  private void callBack(Runnable task) {
    try {
      callbacks.executeLater(() -> {
        try {
          task.run();
        } finally {
          afterCallback.run();
        }
      });
    } catch (RejectedExecutionException ended) {
      // the waiting caller must be notified, and this thread may be one that must not block
      runAfterShutdown(task);
    }
  }

  /** Runs the node's internal callbacks on the completion of calls, which never wait for other calls. Never rejects or blocks. */
  public Executor internalCallbacks() {
    return task -> {
      try {
        internalCallbacks.executeLater(task);
      } catch (RejectedExecutionException ended) {
        task.run();
      }
    };
  }

  /** Runs tasks that block on other processes, each on its own thread. There is one such task for each process. */
  public Executor senders() {
    return task -> ThreadPools.offer(senders, task);
  }

  public ScheduledFuture<?> schedule(Runnable task, long millis) {
    return timer.schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  /** Returns null, instead of throwing, if the node has stopped. */
  public @Nullable ScheduledFuture<?> trySchedule(Runnable task, long millis) {
    try {
      return schedule(task, millis);
    } catch (RejectedExecutionException ended) {
      ChildLog.LOG.trace("not scheduled: the node has stopped", ended);
      return null;
    }
  }

  /** A task for {@link #executeLoop}. */
  public InterruptibleTask interruptible(Runnable task) {
    return new InterruptibleTask(task, loader, finished -> {});
  }

  /** Runs a work loop on a thread that it keeps until it ends. */
  public void executeLoop(String name, InterruptibleTask loop) {
    Executor own = task -> makers.loops().make(prefix + name, task).start();
    managedExecutors.ifPresentOrElse(
        managed -> managed.threads().runLoop(loop, own), () -> own.execute(loop));
  }

  /** Runs background work that a library has forked, which limits the number itself. */
  public void executeForked(InterruptibleTask task) {
    managedExecutors.ifPresentOrElse(
        managed -> managed.threads().runLoop(task, forForked), () -> forForked.execute(task));
  }

  /** Whether {@link #close} has begun, which interrupts the running tasks. */
  public boolean isClosed() {
    return closed;
  }

  /** Shuts down the pools and interrupts the running tasks, callbacks only after a grace period to receive the outcome of their calls. */
  @Override
  public void close() {
    closed = true;
    managedExecutors.ifPresent(ChildExecutors::close);
    submitter.shutdownNow();
    starts.close(dropped -> {});
    pool.shutdownNow();
    forCalls.shutdownNow();
    forForked.shutdownNow();
    senders.shutdownNow();
    internalCallbacks.close(this::runAfterShutdown);
    forInternalCallbacks.shutdown();
    Waits.untilInterrupted(() -> {
      pool.awaitTermination(1, TimeUnit.SECONDS);
      forCalls.awaitTermination(1, TimeUnit.SECONDS);
      senders.awaitTermination(1, TimeUnit.SECONDS);
      forInternalCallbacks.awaitTermination(1, TimeUnit.SECONDS);
      forCallbacks.shutdown();
      forCallbacks.awaitTermination(CALLBACKS_MILLIS, TimeUnit.MILLISECONDS);
    });
    forInternalCallbacks.shutdownNow();
    forCallbacks.shutdownNow();
    calls.close(this::runAfterShutdown);
    callbacks.close(this::runAfterShutdown);
  }

  private void runAfterShutdown(Runnable task) {
    numbered("callback-", makers.others()).newThread(task).start();
  }
}
