package io.supervised.engine.child.executor;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A managed executor with threads named {@code server-n}. It holds tasks until it has started, and can reject or lose them. */
public final class FakeServer implements Executor, AutoCloseable {

  static final ClassLoader LOADER = new ClassLoader() {};

  final String name = "java:comp/" + UUID.randomUUID();
  final AtomicBoolean rejects = new AtomicBoolean();
  final AtomicBoolean loses = new AtomicBoolean();
  final AtomicInteger accepted = new AtomicInteger();
  /** The interrupts and class loaders that tasks have left on its threads. */
  public final List<String> leaks = new CopyOnWriteArrayList<>();

  private final List<Runnable> held = new ArrayList<>();
  private final ThreadPoolExecutor threads;
  private final AtomicInteger numbers = new AtomicInteger();
  private boolean started;

  public FakeServer(int size) {
    threads =
        new ThreadPoolExecutor(
            size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), this::thread) {
          @Override
          protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
            checkForLeaks();
          }
        };
  }

  /** Creates a started server. */
  public static FakeServer started(int size) {
    FakeServer server = new FakeServer(size);
    server.start();
    return server;
  }

  private Thread thread(Runnable task) {
    Thread created = new Thread(task, "server-" + numbers.incrementAndGet());
    created.setDaemon(true);
    created.setContextClassLoader(LOADER);
    return created;
  }

  private void checkForLeaks() {
    if (Thread.currentThread().isInterrupted()) {
      leaks.add("an interrupt");
    }
    if (Thread.currentThread().getContextClassLoader() != LOADER) {
      leaks.add("a class loader");
    }
  }

  public ServerExecutor serverExecutor() {
    return new ServerExecutor(name, this, this);
  }

  public synchronized void start() {
    started = true;
    held.forEach(threads::execute);
  }

  @Override
  public synchronized void execute(Runnable task) {
    if (rejects.get()) {
      throw new RejectedExecutionException("made up: the server is full");
    }
    accepted.incrementAndGet();
    if (loses.get()) {
      return;
    }
    if (started) {
      threads.execute(task);
    } else {
      held.add(task);
    }
  }

  /** Runs a task of the server itself, behind all accepted tasks. */
  void runServerTask(Runnable task) {
    threads.execute(task);
  }

  /** Waits until all accepted tasks have ended. */
  public void awaitAllTasks() {
    CountDownLatch all = new CountDownLatch(threads.getMaximumPoolSize());
    for (int number = threads.getMaximumPoolSize(); number > 0; number--) {
      runServerTask(() -> {
        all.countDown();
        waitFor(all);
      });
    }
    waitFor(all);
  }

  public static void waitFor(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
