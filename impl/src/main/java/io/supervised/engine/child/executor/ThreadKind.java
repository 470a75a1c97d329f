package io.supervised.engine.child.executor;

import io.supervised.engine.base.thread.DaemonThreads;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

/**
 * The kind of threads on which calls and work loops run. All other work of a node has platform threads: the JVM does not preempt a virtual
 * thread, so as many computing ones as there are cores would hold up deadlines, starts and replies.
 */
public enum ThreadKind {

  /**
   * Platform threads. Work loops beyond {@link #PLATFORM_LOOPS} get virtual threads if the application's class loader and its
   * parents are parallel capable.
   */
  AUTO,

  PLATFORM,

  VIRTUAL;

  /** Nothing else bounds the number of loops, whereas that of calls has a limit. */
  static final int PLATFORM_LOOPS = 200;

  /** Creates an unstarted thread. */
  @FunctionalInterface
  public interface ThreadMaker {

    Thread make(String name, Runnable task);
  }

  /** The threads for calls, for work loops, and for all other work. */
  public record Makers(ThreadMaker calls, ThreadMaker loops, ThreadMaker others) {}

  /** Returns factories of threads with the application's class loader. */
  public Makers makers(ClassLoader loader) {
    ThreadMaker platform = maker(Thread::new, loader);
    if (this == VIRTUAL) {
      ThreadMaker virtual = maker(Thread.ofVirtual().factory(), loader);
      return new Makers(virtual, virtual, platform);
    }
    return new Makers(
        platform,
        hasFurtherVirtualLoops(loader)
            ? firstOf(platform, maker(Thread.ofVirtual().factory(), loader))
            : platform,
        platform);
  }

  /** The threads of calls and work loops, for the log. */
  public String describe(ClassLoader loader) {
    if (hasFurtherVirtualLoops(loader)) {
      return "platform threads, and those of its loops that exceed " + PLATFORM_LOOPS
          + " on virtual threads";
    }
    return this == VIRTUAL ? "virtual threads" : "platform threads";
  }

  /**
   * Class loading still pins a virtual thread. The threads that wait for a loader with a single lock can thus take all
   * carriers, so that the holder of that lock never runs again.
   */
  private boolean hasFurtherVirtualLoops(ClassLoader loader) {
    return this == AUTO
        && Stream.iterate(loader, Objects::nonNull, ClassLoader::getParent)
            .allMatch(ClassLoader::isRegisteredAsParallelCapable);
  }

  private static ThreadMaker firstOf(ThreadMaker first, ThreadMaker further) {
    Semaphore places = new Semaphore(PLATFORM_LOOPS);
    return (name, task) -> !places.tryAcquire()
        ? further.make(name, task)
        : first.make(name, () -> {
          try {
            task.run();
          } finally {
            places.release();
          }
        });
  }

  private static ThreadMaker maker(ThreadFactory factory, ClassLoader loader) {
    return (name, task) -> {
      Thread thread = factory.newThread(DaemonThreads.releasing(task));
      thread.setName(name);
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }
}
