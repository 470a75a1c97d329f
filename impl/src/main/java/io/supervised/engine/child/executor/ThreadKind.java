package io.supervised.engine.child.executor;

import io.supervised.engine.base.thread.DaemonThreads;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

/** The kind of threads on which the code of children runs. */
public enum ThreadKind {

  /**
   * Virtual threads from Java 24 on, where a monitor does not pin them to their carrier, if the application's class
   * loader and its parents are parallel capable; otherwise platform threads.
   */
  AUTO,

  PLATFORM,

  /** From Java 21 on. */
  VIRTUAL;

  private static final int NO_PINNING = 24;
  private static final int VIRTUAL_SINCE = 21;

  /** Whether this JVM has such threads. */
  public boolean isAvailable() {
    return this != VIRTUAL || Runtime.version().feature() >= VIRTUAL_SINCE;
  }

  private boolean isVirtual(ClassLoader loader) {
    return this == VIRTUAL
        || (this == AUTO && Runtime.version().feature() >= NO_PINNING && loadsInParallel(loader));
  }

  /**
   * Class loading still pins a virtual thread. The threads that wait for a loader with a single lock can thus take all
   * carriers, so that the holder of that lock never runs again.
   */
  private static boolean loadsInParallel(ClassLoader loader) {
    return Stream.iterate(loader, Objects::nonNull, ClassLoader::getParent)
        .allMatch(ClassLoader::isRegisteredAsParallelCapable);
  }

  /**
   * The kind of threads that start and stop children. Many children do so at once when a node joins, and virtual threads yield only when
   * they block, so calls would be delayed.
   */
  ThreadKind ofStarts() {
    return this == AUTO ? PLATFORM : this;
  }

  /** Returns a factory of unstarted threads with the application's class loader. */
  ThreadMaker maker(ClassLoader loader) {
    Optional<ThreadFactory> virtual = isVirtual(loader) ? virtual() : Optional.empty();
    return (name, task) -> {
      Thread thread = virtual.orElse(Thread::new).newThread(DaemonThreads.releasing(task));
      thread.setName(name);
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }

  /** Creates an unstarted thread. */
  @FunctionalInterface
  public interface ThreadMaker {

    Thread make(String name, Runnable task);
  }

  /** Uses reflection, because the byte code is for Java 17. */
  private static Optional<ThreadFactory> virtual() {
    try {
      Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
      Method factory = Class.forName("java.lang.Thread$Builder").getMethod("factory");
      return Optional.of((ThreadFactory) factory.invoke(builder));
    } catch (NoSuchMethodException | ClassNotFoundException none) {
      return Optional.empty();
    } catch (IllegalAccessException | InvocationTargetException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
