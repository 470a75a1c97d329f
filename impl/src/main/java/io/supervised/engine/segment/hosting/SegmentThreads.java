package io.supervised.engine.segment.hosting;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.thread.SerialExecutor;
import io.supervised.engine.segment.SegmentLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The threads of the segments: one that makes decisions about children, one for its blocking reads, one for polls, and
 * those that send replies. The first three are started in advance, so that no decision fails for lack of a thread.
 */
public final class SegmentThreads implements AutoCloseable {

  private static final long SHARED_TIMER_MILLIS = 100;

  private final List<Runnable> sharingTimer = new ArrayList<>();
  private final ThreadPoolExecutor deciding;
  private final SerialExecutor decisions;
  private final ThreadPoolExecutor reading;
  private final ThreadPoolExecutor polling;
  private final Set<Object> pendingPolls = ConcurrentHashMap.newKeySet();
  private final Executor replying;
  private final Executor comparing;
  private final Scheduler timer;

  /**
   * Starts threads that run until they are closed.
   *
   * @param replying sends the replies to commands, which may block on the network; never rejects
   * @param comparing runs application code, which may block on anything; never rejects
   */
  public SegmentThreads(String prefix, Executor replying, Executor comparing, Scheduler timer) {
    this.deciding = single(prefix + "segments");
    this.decisions = new SerialExecutor(deciding, SegmentLog.LOG::failed);
    this.reading = single(prefix + "reader");
    this.polling = single(prefix + "poller");
    // nothing is read after the end of the node
    reading.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    polling.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    this.replying = replying;
    this.comparing = comparing;
    this.timer = timer;
  }

  private static ThreadPoolExecutor single(String name) {
    ThreadPoolExecutor made = new ThreadPoolExecutor(
        1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.factory(name));
    made.prestartCoreThread();
    return made;
  }

  Executor replying() {
    return replying;
  }

  /** Runs work that may block, and continues with its result on the thread that decides. */
  <T> CompletionStage<T> offload(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, comparing)
        .thenApplyAsync(same -> same, this::execute);
  }

  /** Runs a task after those submitted before it; false if it will never run, because the node has stopped. */
  public boolean execute(Runnable task) {
    return decisions.execute(task);
  }

  /** Runs the tasks of {@link #execute}. */
  SerialExecutor decisions() {
    return decisions;
  }

  /** For assertions: whether the caller is within a task of the {@link #decisions}. */
  public boolean isCurrent() {
    return decisions.isCurrent();
  }

  /** Runs a task on the thread of the segments after a delay. */
  public void after(long millis, Runnable task) {
    timer.after(millis, () -> execute(task));
  }

  /** Runs a check that cannot fail after 1 to 1.1 s, so that many share a timer and a task. For the thread of the segments. */
  void afterAboutASecond(Runnable task) {
    assert isCurrent();
    if (sharingTimer.add(task) && sharingTimer.size() == 1) {
      after(SHARED_TIMER_MILLIS, () -> {
        List<Runnable> due = List.copyOf(sharingTimer);
        sharingTimer.clear();
        after(TimeUnit.SECONDS.toMillis(1), () -> due.forEach(Runnable::run));
      });
    }
  }

  /** Runs a read and passes on either its result or its failure: always one of the two. */
  <T> void read(Callable<T> source, Consumer<T> result, Consumer<Throwable> failure) {
    reading.execute(() -> {
      T read;
      try {
        read = source.call();
      } catch (Exception | Error failed) {
        failure.accept(failed);
        return;
      }
      result.accept(read);
    });
  }

  /**
   * Runs a periodic read, unless the previous one of the same subject is unfinished. It has its own thread, because it may wait for an
   * unreachable replica and must not delay the opening of segments. A failure is logged at debug level, and the next poll retries.
   */
  void poll(Object subject, Runnable read) {
    if (pendingPolls.add(subject)) {
      polling.execute(() -> runPoll(subject, read));
    }
  }

  private void runPoll(Object subject, Runnable read) {
    try {
      read.run();
    } catch (RuntimeException unreachable) {
      SegmentLog.LOG.debugf(unreachable, "poll of %s failed", subject);
    } catch (Error failed) {
      SegmentLog.LOG.failed(failed);
    } finally {
      pendingPolls.remove(subject);
    }
  }

  /** Stops the threads. Queued decisions still run, because callers may be waiting for them. */
  @Override
  public void close() {
    reading.shutdownNow();
    polling.shutdownNow();
    deciding.shutdown();
  }
}
