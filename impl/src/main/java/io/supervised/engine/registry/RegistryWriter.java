package io.supervised.engine.registry;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.GridView;
import io.supervised.engine.thread.DaemonThreads;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Writes entries into the data grid by a thread of its own, the newest one of a child only. Those that have gathered while it was busy are
 * written together, which costs the grid much less. An entry is never replaced by an older one, whoever writes it and however late. A write that
 * fails is tried again. Thread-safe.
 */
final class RegistryWriter implements AutoCloseable {

  private static final long RETRY_MILLIS = 100;
  private static final int MOST_UNDER_WAY = 256;
  private static final int LEAST_TOGETHER = 5; // for fewer it costs more than it saves
  private static final long BATCH_MILLIS = 1_000;

  private final Thread thread;
  private final ExecutorService batching;
  private final Semaphore room = new Semaphore(MOST_UNDER_WAY);
  private final Lock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<String, ChildEntry> pending = new LinkedHashMap<>();
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();
  private final Map<String, byte[]> inTheWay = new ConcurrentHashMap<>();
  private final AtomicInteger failures = new AtomicInteger();
  private volatile @Nullable ReplicatedMap map;
  private volatile @Nullable WriteListener listener;
  private CountDownLatch last = new CountDownLatch(0); // batch; used by the writing thread alone
  private boolean closed;

  RegistryWriter(String threadName) {
    this.thread = DaemonThreads.create(this::writeUntilClosed, threadName);
    this.batching =
        Executors.newSingleThreadExecutor(DaemonThreads.factory(threadName + "-batches"));
    this.thread.start();
  }

  /** From now on there is somewhere to write to, and somebody who hears what becomes of that. */
  void open(ReplicatedMap replicated, WriteListener hearing) {
    listener = hearing;
    map = replicated;
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Has an entry written, unless a newer one of the child waits for that. */
  void put(String child, ChildEntry entry) {
    lock.lock();
    try {
      ChildEntry waiting = pending.get(child);
      if (waiting == null || entry.isNewerThan(waiting)) {
        pending.put(child, entry);
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Drops what is not written yet. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    thread.interrupt();
    batching.shutdownNow();
    try {
      thread.join(1_000);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeUntilClosed() {
    try {
      while (true) {
        Map<String, ChildEntry> batch = take();
        if (batch.size() < LEAST_TOGETHER || !beginTogether(batch)) {
          writeOneByOne(batch);
        }
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for something to write and for somewhere to write it, and a while longer after a failure. */
  private Map<String, ChildEntry> take() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      int unwritten = failures.getAndSet(0);
      if (unwritten > 0) {
        RegistryLog.LOG.notWritten(unwritten);
        pause();
      }
      while (!closed && (map == null || pending.keySet().stream().allMatch(this::mustWait))) {
        changed.await();
      }
      if (closed) {
        throw new InterruptedException("closed");
      }
      Map<String, ChildEntry> batch = new LinkedHashMap<>();
      Iterator<Map.Entry<String, ChildEntry>> waiting = pending.entrySet().iterator();
      while (waiting.hasNext() && batch.size() < MOST_UNDER_WAY) {
        Map.Entry<String, ChildEntry> next = waiting.next();
        if (!mustWait(next.getKey())) {
          batch.put(next.getKey(), next.getValue());
          waiting.remove();
        }
      }
      return batch;
    } finally {
      lock.unlock();
    }
  }

  /** A second write of a state would only conflict with the one in flight. Meanwhile, newer states replace it. */
  private boolean mustWait(String key) {
    return RegistryKey.isState(key) && underWay.contains(key);
  }

  private void finished(Collection<String> keys) {
    lock.lock();
    try {
      for (String key : keys) {
        underWay.remove(key);
        if (pending.containsKey(key)) {
          changed.signalAll();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private void pause() throws InterruptedException {
    long left = TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
    while (!closed && left > 0) {
      left = changed.awaitNanos(left);
    }
  }

  // ---- together

  /**
   * Has a batch written, and waits while the next one gathers: not for ever, as a member that is silent may hold it up. Until it is done, no other one
   * begins, which answers false.
   */
  private boolean beginTogether(Map<String, ChildEntry> batch) throws InterruptedException {
    if (last.getCount() > 0) {
      return false;
    }
    CountDownLatch written = new CountDownLatch(1);
    try {
      batching.execute(() -> {
        try {
          batch.keySet().removeAll(writeTogether(batch));
          writeOneByOne(batch);
        } catch (InterruptedException stop) {
          Thread.currentThread().interrupt();
        } finally {
          written.countDown();
        }
      });
    } catch (OutOfMemoryError noThread) {
      return false;
    }
    last = written;
    var unused = written.await(BATCH_MILLIS, TimeUnit.MILLISECONDS);
    return true;
  }

  /** Writes those that nothing seems to stand in the way of; answers which of them are done with. */
  private Set<String> writeTogether(Map<String, ChildEntry> batch) {
    ReplicatedMap replicated = requireNonNull(map);
    GridView before = replicated.view();
    Map<String, byte[]> frames = new HashMap<>();
    Set<String> written;
    try {
      batch.forEach((key, entry) -> {
        byte[] frame = EntryCodec.of(entry);
        if (!inTheWay.containsKey(key)
            && laterHolder(replicated, key, entry).isEmpty()
            && underWay.add(key)) {
          frames.put(key, frame);
        }
      });
      written = replicated.writeTogether(frames);
    } catch (RuntimeException | Error problem) { // also for lack of memory
      RegistryLog.LOG.debugf(problem, "%d entries are written one by one", batch.size());
      return Set.of();
    } finally {
      finished(frames.keySet());
    }
    GridView after = replicated.view();
    for (String key : written) {
      confirm(key, requireNonNull(batch.get(key)), requireNonNull(frames.get(key)), before, after);
    }
    return written;
  }

  /** Every successful write ends here, also a retry that found its entry in the grid, so none bypasses the store. */
  private void confirm(
      String key, ChildEntry entry, byte[] frame, GridView before, GridView after) {
    WriteListener hearing = requireNonNull(listener);
    Runnable written =
        () -> orRetry(key, entry, () -> hearing.written(key, entry.written(), before, after));
    Runnable overdue =
        () -> orRetry(key, entry, () -> hearing.notStored(key, entry.written(), before, after));
    orRetry(key, entry, () -> requireNonNull(map).confirm(key, frame, written, overdue));
  }

  private void orRetry(String key, ChildEntry entry, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error problem) {
      failed(key, entry, problem);
    }
  }

  // ---- one by one

  private void writeOneByOne(Map<String, ChildEntry> entries) throws InterruptedException {
    for (Map.Entry<String, ChildEntry> each : entries.entrySet()) {
      room.acquire();
      write(each.getKey(), each.getValue());
    }
  }

  private void write(String child, ChildEntry entry) {
    underWay.add(child);
    CompletionStage<Runnable> attempt;
    try {
      attempt = attempt(child, entry);
    } catch (RuntimeException | Error problem) { // also for lack of memory: the others are written
      attempt = CompletableFuture.failedStage(problem);
    }
    var unused = attempt.thenAccept(Runnable::run).whenComplete((done, problem) -> {
      finished(List.of(child));
      room.release();
      if (problem != null) {
        failed(child, entry, problem); // also if nobody could be told
      }
    });
  }

  /** Tries to write an entry; answered with what is to be done about how that has ended. */
  private CompletionStage<Runnable> attempt(String child, ChildEntry entry) {
    ReplicatedMap replicated = requireNonNull(map);
    WriteListener hearing = requireNonNull(listener);
    GridView before = replicated.view();
    byte[] frame = EntryCodec.of(entry);
    byte[] found = inTheWay.remove(child);
    byte[] present = found == null ? replicated.get(child) : found;
    if (present != null && EntryCodec.isNewer(present, frame)) {
      return CompletableFuture.completedStage(() ->
          hearing.superseded(child, entry.written(), EntryCodec.readOrUnread(child, present)));
    }
    Optional<ChildEntry> later = laterHolder(replicated, child, entry);
    if (later.isPresent()) {
      return CompletableFuture.completedStage(
          () -> hearing.superseded(child, entry.written(), later.get()));
    }
    return replicated
        .replace(child, present, frame)
        .thenApply(other -> other.isEmpty()
            ? () -> confirm(child, entry, frame, before, replicated.view())
            : () -> putOver(child, other.get(), entry));
  }

  /** Writes the entry once more, compared with what stands in its way: the copy of this node may lack that. */
  private void putOver(String child, byte[] found, ChildEntry entry) {
    inTheWay.put(child, found);
    put(child, entry);
  }

  /** What a later holder has told of the child, if this is a state: one that a former holder writes late must not get in between. */
  private static Optional<ChildEntry> laterHolder(
      ReplicatedMap replicated, String key, ChildEntry entry) {
    if (!RegistryKey.isState(key)) {
      return Optional.empty();
    }
    String child = RegistryKey.childOf(key);
    byte[] told = replicated.get(child);
    return told == null
        ? Optional.empty()
        : EntryVersions.of(told)
            .filter(now -> now.written().grant().compareTo(entry.written().grant()) > 0)
            .flatMap(later -> EntryCodec.read(child, told));
  }

  private void failed(String child, ChildEntry entry, Throwable problem) {
    RegistryLog.LOG.debugf(problem, "entry of '%s' not written", child);
    failures.incrementAndGet();
    put(child, entry);
  }
}
