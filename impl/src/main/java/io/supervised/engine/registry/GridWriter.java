package io.supervised.engine.registry;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.log.RegistryLog;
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
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Replicates entries through Infinispan on a dedicated thread, only the newest one of each child. Entries that accumulate while it is busy are
 * written as a batch, which costs the grid much less. An entry is never replaced by an older one, regardless of which node writes it and
 * how late. Failed writes are retried. Thread-safe.
 */
final class GridWriter implements AutoCloseable {

  private static final int MAX_IN_FLIGHT = 256;
  private static final int MIN_BATCH_SIZE = 5; // a smaller batch costs more than it saves
  private static final long BATCH_MILLIS = 1_000;

  private final Thread thread;
  private final ExecutorService batching;
  private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
  private final Map<String, ChildEntry> pending = new LinkedHashMap<>();
  private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
  private final Map<String, byte[]> conflicts = new ConcurrentHashMap<>();

  /** For the entries that are no states: how many writes of each are queued or in flight in the data grid. */
  private final Map<String, Integer> unfinished = new ConcurrentHashMap<>();

  private final AtomicInteger failures = new AtomicInteger();
  private final AtomicLong attempts = new AtomicLong();
  private volatile @Nullable ReplicatedMap map;
  private volatile @Nullable Outcomes outcomes;
  private CountDownLatch lastBatch = new CountDownLatch(0); // the last batch; writer thread only
  private boolean closed;

  /** Receives the outcome of each write. Must not block. */
  interface Outcomes {
    /** The owners have an entry whose write began in the view {@code before}. */
    void replicated(String key, ChildEntry entry, byte[] frame, GridView before);

    /** The entry was dropped, because the data grid has a newer one, or one of a later holder. */
    void superseded(String key, ChildEntry entry, ChildEntry by);
  }

  GridWriter(String threadName) {
    this.thread = DaemonThreads.create(this::writeUntilClosed, threadName);
    this.batching =
        Executors.newSingleThreadExecutor(DaemonThreads.factory(threadName + "-batches"));
    this.thread.start();
  }

  /** Attaches the map to write to, and the listener that receives the outcomes. */
  synchronized void open(ReplicatedMap replicated, Outcomes listener) {
    outcomes = listener;
    map = replicated;
    notifyAll();
  }

  /** Queues an entry for writing, unless a newer entry of the child is queued. */
  synchronized void put(String child, ChildEntry entry) {
    ChildEntry waiting = pending.get(child);
    if (waiting == null && !RegistryKey.isState(child)) {
      unfinished.merge(child, 1, Integer::sum);
    }
    if (waiting == null || entry.isNewerThan(waiting)) {
      pending.put(child, entry);
      notifyAll();
    }
  }

  /** Queues an entry whose commit has failed, and backs off before the next write. */
  void retry(String key, ChildEntry entry, Throwable failure) {
    RegistryLog.LOG.debugf(failure, "entry of '%s' not written", key);
    failures.incrementAndGet();
    put(key, entry);
  }

  /** Whether the entry of a child is queued or in flight. */
  boolean isWriting(String child) {
    return unfinished.containsKey(child);
  }

  long attempts() {
    return attempts.get();
  }

  /** Drops the pending writes. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    thread.interrupt();
    batching.shutdownNow();
    Waits.untilInterrupted(() -> thread.join(1_000));
  }

  private void writeUntilClosed() {
    Waits.untilInterrupted(() -> {
      while (true) {
        Map<String, ChildEntry> batch = take();
        attempts.addAndGet(batch.size());
        if (batch.size() < MIN_BATCH_SIZE || !submitBatch(batch)) {
          writeIndividually(batch);
        }
      }
    });
  }

  /** Waits until entries are queued and the map is attached. Backs off first after a failure. */
  private synchronized Map<String, ChildEntry> take() throws InterruptedException {
    int unwritten = failures.getAndSet(0);
    if (unwritten > 0) {
      RegistryLog.LOG.notWritten(unwritten);
      backOff();
    }
    while (!closed && (map == null || pending.keySet().stream().allMatch(this::mustWait))) {
      wait();
    }
    if (closed) {
      throw new InterruptedException("closed");
    }
    Map<String, ChildEntry> batch = new LinkedHashMap<>();
    Iterator<Map.Entry<String, ChildEntry>> waiting = pending.entrySet().iterator();
    while (waiting.hasNext() && batch.size() < MAX_IN_FLIGHT) {
      Map.Entry<String, ChildEntry> next = waiting.next();
      if (!mustWait(next.getKey())) {
        batch.put(next.getKey(), next.getValue());
        waiting.remove();
      }
    }
    return batch;
  }

  /** A second write of a state would only conflict with the one in flight. Meanwhile, newer states replace it. */
  private boolean mustWait(String key) {
    return RegistryKey.isState(key) && inFlight.contains(key);
  }

  private synchronized void finished(Collection<String> keys) {
    for (String key : keys) {
      inFlight.remove(key);
      if (pending.containsKey(key)) {
        notifyAll();
      }
    }
  }

  /** Called once for each entry that was taken from the queue, after its outcome was handled. */
  private void handled(String key) {
    unfinished.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
  }

  private synchronized void backOff() throws InterruptedException {
    long end = System.nanoTime() + Backoff.FAILURE.nanos();
    while (!closed && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  // ---- batched writes

  /**
   * Submits a batch, and waits while the next one accumulates. The wait is bounded, because an unresponsive member can delay the batch.
   * Returns false, without submitting, while the previous batch is in flight.
   */
  private boolean submitBatch(Map<String, ChildEntry> batch) throws InterruptedException {
    if (lastBatch.getCount() > 0) {
      return false;
    }
    CountDownLatch written = new CountDownLatch(1);
    try {
      batching.execute(() -> {
        try {
          batch.keySet().removeAll(writeBatch(batch));
          writeIndividually(batch);
        } catch (InterruptedException stop) {
          Thread.currentThread().interrupt();
        } finally {
          written.countDown();
        }
      });
    } catch (OutOfMemoryError noThread) {
      return false;
    }
    lastBatch = written;
    var _ = written.await(BATCH_MILLIS, TimeUnit.MILLISECONDS);
    return true;
  }

  /** Writes the entries that have no known conflict, and returns the keys of those that were written. */
  private Set<String> writeBatch(Map<String, ChildEntry> batch) {
    ReplicatedMap replicated = requireNonNull(map);
    GridView before = replicated.view();
    Map<String, byte[]> frames = new HashMap<>();
    Set<String> written;
    try {
      batch.forEach((key, entry) -> {
        byte[] frame = EntryCodec.of(entry);
        if (!conflicts.containsKey(key)
            && laterHolder(replicated, key, frame).isEmpty()
            && inFlight.add(key)) {
          frames.put(key, frame);
        }
      });
      written = replicated.writeBatch(frames);
    } catch (RuntimeException | Error problem) { // including OutOfMemoryError
      RegistryLog.LOG.debugf(problem, "%d entries are written one by one", batch.size());
      return Set.of();
    } finally {
      finished(frames.keySet());
    }
    for (String key : written) {
      requireNonNull(outcomes)
          .replicated(key, requireNonNull(batch.get(key)), requireNonNull(frames.get(key)), before);
      handled(key);
    }
    return written;
  }

  // ---- single writes

  private void writeIndividually(Map<String, ChildEntry> entries) throws InterruptedException {
    for (Map.Entry<String, ChildEntry> each : entries.entrySet()) {
      permits.acquire();
      write(each.getKey(), each.getValue());
    }
  }

  private void write(String child, ChildEntry entry) {
    inFlight.add(child);
    CompletionStage<Runnable> attempt;
    try {
      attempt = attempt(child, entry);
    } catch (RuntimeException | Error problem) { // even out of memory: write the others
      attempt = CompletableFuture.failedStage(problem);
    }
    var _ = attempt.thenAccept(Runnable::run).whenComplete((done, problem) -> {
      finished(List.of(child));
      permits.release();
      if (problem != null) {
        retry(child, entry, problem); // also if notifying the listener failed
      }
      handled(child);
    });
  }

  /** Attempts to write an entry. The stage completes with the action that handles the outcome. */
  private CompletionStage<Runnable> attempt(String child, ChildEntry entry) {
    ReplicatedMap replicated = requireNonNull(map);
    Outcomes listener = requireNonNull(outcomes);
    GridView before = replicated.view();
    byte[] frame = EntryCodec.of(entry);
    byte[] found = conflicts.remove(child);
    byte[] present = found == null ? replicated.get(child) : found;
    if (present != null && EntryCodec.isNewer(present, frame)) {
      return CompletableFuture.completedStage(
          () -> listener.superseded(child, entry, EntryCodec.readOrUnreadable(child, present)));
    }
    Optional<ChildEntry> later = laterHolder(replicated, child, frame);
    if (later.isPresent()) {
      return CompletableFuture.completedStage(() -> listener.superseded(child, entry, later.get()));
    }
    return replicated
        .replace(child, present, frame)
        .thenApply(other -> other.isEmpty()
            ? () -> listener.replicated(child, entry, frame, before)
            : () -> retryAfterConflict(child, other.get(), entry));
  }

  /** Queues the entry again, to be compared with the conflicting entry, which this node's copy may lack. */
  private void retryAfterConflict(String child, byte[] found, ChildEntry entry) {
    conflicts.put(child, found);
    put(child, entry);
  }

  /** For a state key, returns the child's entry if a later holder has written it. */
  private static Optional<ChildEntry> laterHolder(
      ReplicatedMap replicated, String key, byte[] frame) {
    String child = RegistryKey.childOf(key);
    byte[] childFrame = RegistryKey.isState(key) ? replicated.get(child) : null;
    return childFrame != null && EntryCodec.hasLaterHolder(childFrame, frame)
        ? EntryCodec.read(child, childFrame)
        : Optional.empty();
  }
}
