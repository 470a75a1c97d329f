package io.supervised.rest;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.JvmShutdown;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/**
 * Gives the open event streams their ticks, and ends them when the server begins to stop. Its threads end by themselves after the last
 * stream, so they do not retain an undeployed application. Thread-safe.
 */
final class OpenStreams {

  private static final String LIBERTY_ENDPOINTS =
      "WebSphere:feature=kernel,name=ServerEndpointControl";

  private final Set<EventStream> open = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final BooleanSupplier serverStops;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("supervised-streams"));

  /** Unbounded, so that a client that does not read delays no other. */
  private final Executor writers = new ThreadPoolExecutor(
      0,
      Integer.MAX_VALUE,
      2,
      SECONDS,
      new SynchronousQueue<>(),
      DaemonThreads.factory("supervised-stream-writer"));

  OpenStreams() {
    this(() -> JvmShutdown.hasBegun() || isLibertyQuiescing());
  }

  OpenStreams(BooleanSupplier serverStops) {
    this.serverStops = serverStops;
    timer.setKeepAliveTime(2, SECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  /** Open Liberty pauses its endpoints and waits 30 s for open requests, before it notifies any application of its stop. */
  private static boolean isLibertyQuiescing() {
    try {
      return System.getProperty("wlp.install.dir") != null
          && Boolean.TRUE.equals(ManagementFactory.getPlatformMBeanServer()
              .getAttribute(new ObjectName(LIBERTY_ENDPOINTS), "Paused"));
    } catch (JMException | JMRuntimeException unknown) {
      RestLog.LOG.trace("Open Liberty does not report the state of its endpoints", unknown);
      return false;
    }
  }

  /** Runs tasks with the context class loader of the calling thread, in which JSON providers look for their implementation. */
  Executor writerForThisThread() {
    ClassLoader application = Thread.currentThread().getContextClassLoader();
    return task -> writers.execute(() -> {
      Thread.currentThread().setContextClassLoader(application);
      task.run();
    });
  }

  void add(EventStream stream) {
    open.add(stream);
    schedule();
  }

  void remove(EventStream stream) {
    open.remove(stream);
  }

  private void schedule() {
    if (!open.isEmpty() && scheduled.compareAndSet(false, true)) {
      var _ = timer.schedule(this::tick, 1, SECONDS);
    }
  }

  private void tick() {
    try {
      open.forEach(serverStops.getAsBoolean() ? EventStream::end : EventStream::tick);
    } finally {
      scheduled.set(false);
      schedule();
    }
  }
}
