package io.supervised.engine.base.thread;

import java.util.concurrent.ThreadFactory;

/** Creates named daemon threads, so that a node never keeps its JVM alive. Threads are returned unstarted. */
public final class DaemonThreads {
  private DaemonThreads() {}

  public static Thread create(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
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
