package io.supervised.engine.base.thread;

import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;

/** Creates named daemon threads, so that a node never keeps its JVM alive. Threads are returned unstarted. */
public final class DaemonThreads {
  private DaemonThreads() {}

  public static Thread create(Runnable task, String name) {
    Thread thread = new Thread(releasing(task), name);
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Wraps the task of a thread, so that the ended thread refers to no class of the application. Payara's transaction
   * manager keeps ended threads. They keep their task, but a {@link FutureTask} drops its own.
   */
  public static Runnable releasing(Runnable task) {
    return new FutureTask<>(() -> {
      Thread thread = Thread.currentThread();
      try {
        task.run();
      } catch (Throwable failed) {
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failed);
      }
      thread.setContextClassLoader(null);
      return true;
    });
  }

  public static ThreadFactory factory(String name) {
    return task -> create(task, name);
  }

  /** For threads that run application code, which expects its own context class loader. */
  public static ThreadFactory factory(String name, ClassLoader loader) {
    return task -> {
      Thread thread = create(task, name);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }
}
