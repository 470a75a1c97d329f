package io.supervised.engine.cluster.patch;

import static org.infinispan.factories.KnownComponentNames.ASYNC_NOTIFICATION_EXECUTOR;
import static org.infinispan.factories.KnownComponentNames.BLOCKING_EXECUTOR;
import static org.infinispan.factories.KnownComponentNames.EXPIRATION_SCHEDULED_EXECUTOR;
import static org.infinispan.factories.KnownComponentNames.NON_BLOCKING_EXECUTOR;
import static org.infinispan.factories.KnownComponentNames.TIMEOUT_SCHEDULE_EXECUTOR;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.infinispan.commons.executors.ThreadPoolExecutorFactory;
import org.infinispan.commons.util.concurrent.BlockingRejectedExecutionHandler;
import org.infinispan.commons.util.concurrent.NonBlockingRejectedExecutionHandler;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.factories.KnownComponentNames;
import org.infinispan.factories.threads.DefaultThreadFactory;
import org.jboss.threads.EnhancedQueueExecutor;

/**
 * Gives a cache manager pools of platform threads. By default, Infinispan runs all its tasks and timeouts on
 * virtual threads. They share their carriers with the application, so they wait for its computations, and for the threads that a class loader
 * has pinned. Infinispan's own switch applies to the whole JVM.
 *
 * <p>Can be removed once Infinispan has that setting for each cache manager.
 */
public final class PlatformThreads {

  private static final Duration KEEP_ALIVE = Duration.ofMinutes(1);

  private PlatformThreads() {}

  /** Replaces the pools that run tasks. */
  public static void configure(GlobalConfigurationBuilder global) {
    global.blockingThreadPool().threadPoolFactory(new Pool(BLOCKING_EXECUTOR));
    global.nonBlockingThreadPool().threadPoolFactory(new Pool(NON_BLOCKING_EXECUTOR));
    global.listenerThreadPool().threadPoolFactory(new Pool(ASYNC_NOTIFICATION_EXECUTOR));
  }

  /** Must be called before the cache manager starts. The scheduler of timeouts has no setting. */
  public static void useForTimers(GlobalComponentRegistry components) {
    for (String name : List.of(TIMEOUT_SCHEDULE_EXECUTOR, EXPIRATION_SCHEDULED_EXECUTOR)) {
      Object timer = components.getComponent(ScheduledExecutorService.class, name);
      ((DefaultThreadFactory) PrivateField.TIMER_THREADS.get(timer)).useVirtualThread(false);
    }
  }

  private record Pool(String component) implements ThreadPoolExecutorFactory<ExecutorService> {

    @Override
    public ExecutorService createExecutor(ThreadFactory threads) {
      ((DefaultThreadFactory) threads).useVirtualThread(false);
      int size = KnownComponentNames.getDefaultThreads(component);
      int queue = KnownComponentNames.getDefaultQueueSize(component);
      if (createsNonBlockingThreads()) {
        return new ThreadPoolExecutor(
            size,
            size,
            KEEP_ALIVE.toMillis(),
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(queue),
            threads,
            NonBlockingRejectedExecutionHandler.getInstance());
      }
      EnhancedQueueExecutor pool = new EnhancedQueueExecutor.Builder()
          .setThreadFactory(threads)
          .setCorePoolSize(size)
          .setMaximumPoolSize(size)
          .setMaximumQueueSize(queue)
          .setKeepAliveTime(KEEP_ALIVE)
          .build();
      pool.setHandoffExecutor(
          task -> BlockingRejectedExecutionHandler.getInstance().rejectedExecution(task, pool));
      return pool;
    }

    @Override
    public boolean createsNonBlockingThreads() {
      return component.equals(NON_BLOCKING_EXECUTOR);
    }

    @Override
    public void validate() {}
  }
}
