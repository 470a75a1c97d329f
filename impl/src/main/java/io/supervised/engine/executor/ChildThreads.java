package io.supervised.engine.executor;

import io.supervised.engine.executor.ThreadKind.ThreadMaker;
import io.supervised.engine.log.ChildLog;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The threads of children and calls: a bounded pool that starts and stops children, pools for calls, for user callbacks and for internal
 * callbacks, a sender thread for each lagging process, and a thread for each work loop. If the server provides managed threads, user code
 * runs on those.
 */
public final class ChildThreads implements AutoCloseable {

  static final int POOL_SIZE = 64;
  static final int MOST_CALLS = 1_000;
  static final long CALLBACKS_MILLIS = 1_000;
  private static final int ENDING_THREADS = 8;
  private static final long IDLE_SECONDS = 10;

  private final String prefix;
  private final ThreadMaker maker;
  private final ScheduledExecutorService timer;
  private final ThreadPoolExecutor pool;
  private final ThreadPoolExecutor forCalls;
  private final ThreadPoolExecutor forCallbacks;
  private final ThreadPoolExecutor endings;
  private final ThreadPoolExecutor waiting;
  private final ThreadPoolExecutor handing;
  private final ElasticPool calls;
  private final ElasticPool callbacks;
  private final ClassLoader loader;
  private final Optional<ChildExecutors> lanes;
  private final AtomicLong numbers = new AtomicLong();

  /**
   * Creates pools that start their threads on demand.
   *
   * @param serverExecutor runs user code while it is usable; all other work runs on the node's own threads
   * @param loader the application's class loader
   */
  public ChildThreads(
      String prefix,
      ThreadKind kind,
      Optional<ServerExecutor> serverExecutor,
      ClassLoader loader,
      ScheduledExecutorService timer) {
    this(prefix, kind.maker(loader), kind.ofStarts().maker(loader), serverExecutor, loader, timer);
  }

  public ChildThreads(
      String prefix,
      ThreadMaker maker,
      Optional<ServerExecutor> serverExecutor,
      ClassLoader loader,
      ScheduledExecutorService timer) {
    this(prefix, maker, maker, serverExecutor, loader, timer);
  }

  private ChildThreads(
      String prefix,
      ThreadMaker maker,
      ThreadMaker starting,
      Optional<ServerExecutor> serverExecutor,
      ClassLoader loader,
      ScheduledExecutorService timer) {
    this.prefix = prefix;
    this.maker = maker;
    this.loader = loader;
    this.timer = timer;
    this.pool = pool(POOL_SIZE, "worker-", starting);
    this.endings = pool(ENDING_THREADS, "ending-", maker);
    this.forCalls = threadForEach(MOST_CALLS, "call-");
    this.forCallbacks = threadForEach(MOST_CALLS, "callback-");
    this.waiting = threadForEach(Integer.MAX_VALUE, "sender-");
    this.handing = pool(1, "handing-", maker);
    this.lanes = serverExecutor.map(each -> new ChildExecutors(
        new ServerThreads(each, loader, handing, timer), loader, pool, forCalls, forCallbacks));
    int spares = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    this.calls = new ElasticPool(spares, lanes.map(ChildExecutors::calls).orElse(forCalls), timer);
    this.callbacks =
        new ElasticPool(spares, lanes.map(ChildExecutors::callbacks).orElse(forCallbacks), timer);
  }

  private ThreadPoolExecutor threadForEach(int most, String name) {
    return new ThreadPoolExecutor(
        0,
        most,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        task -> thread(name + numbers.incrementAndGet(), task));
  }

  /** A pool with a queue, in which a task that follows another one at once need not wake a thread. */
  private ThreadPoolExecutor pool(int size, String name, ThreadMaker threads) {
    ThreadPoolExecutor made = new ThreadPoolExecutor(
        size,
        size,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        task -> threads.make(prefix + name + numbers.incrementAndGet(), task));
    made.allowCoreThreadTimeOut(true);
    return made;
  }

  public void execute(Runnable task) {
    lanes.map(ChildExecutors::starts).orElse(pool).execute(task);
  }

  /** Runs calls, and rejects them once all threads have been blocked for two seconds. */
  public Executor calls() {
    return calls;
  }

  /** Runs user callbacks on the completion of calls, which may wait for other calls. Never rejects or blocks. */
  public Executor callbacks() {
    return this::callBack;
  }

  private void callBack(Runnable task) {
    try {
      callbacks.executeLater(task);
    } catch (RejectedExecutionException ended) {
      // the waiting caller must be notified, and this thread may be one that must not block
      runLast(task);
    }
  }

  /** Runs the node's internal callbacks on the completion of calls, which never wait for other calls. Never rejects or blocks. */
  public Executor endings() {
    return task -> {
      try {
        endings.execute(task);
      } catch (RejectedExecutionException ended) {
        task.run();
      }
    };
  }

  /** Runs tasks that block on other processes, each on its own thread. There is one such task for each process. */
  public Executor waiting() {
    return task -> {
      try {
        waiting.execute(task);
      } catch (RejectedExecutionException ended) {
        ChildLog.LOG.trace("nothing is sent after the end of the node", ended);
      }
    };
  }

  public ScheduledFuture<?> later(Runnable task, long millis) {
    return timer.schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  /** A task for {@link #executeLoop}. */
  public InterruptibleTask interruptible(Runnable task) {
    return new InterruptibleTask(task, loader, over -> {});
  }

  /** Runs a work loop on a thread that it keeps until it ends. */
  public void executeLoop(String name, InterruptibleTask loop) {
    Executor own = task -> thread(name, task).start();
    lanes.ifPresentOrElse(lent -> lent.executeLoop(loop, own), () -> own.execute(loop));
  }

  /** A thread that is not started yet, with the application's class loader. */
  private Thread thread(String name, Runnable task) {
    return maker.make(prefix + name, task);
  }

  /** Shuts down the pools and interrupts the running tasks, callbacks only after a grace period to receive the outcome of their calls. */
  @Override
  public void close() {
    lanes.ifPresent(ChildExecutors::close);
    handing.shutdownNow();
    pool.shutdownNow();
    forCalls.shutdownNow();
    waiting.shutdownNow();
    endings.shutdown();
    try {
      pool.awaitTermination(1, TimeUnit.SECONDS);
      forCalls.awaitTermination(1, TimeUnit.SECONDS);
      waiting.awaitTermination(1, TimeUnit.SECONDS);
      endings.awaitTermination(1, TimeUnit.SECONDS);
      forCallbacks.shutdown();
      forCallbacks.awaitTermination(CALLBACKS_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    endings.shutdownNow();
    forCallbacks.shutdownNow();
    calls.close(this::runLast);
    callbacks.close(this::runLast);
  }

  private void runLast(Runnable task) {
    thread("callback-" + numbers.incrementAndGet(), task).start();
  }
}
