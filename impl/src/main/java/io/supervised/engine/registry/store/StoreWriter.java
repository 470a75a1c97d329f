package io.supervised.engine.registry.store;

import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.CommitTargets;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.DirtyEntry.Waiter;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.EntryLookup;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.LocalEntries;
import io.supervised.engine.registry.store.backend.LockedRowsException;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.registry.store.backend.StoreBackoff;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link WriteBacklog} in batches (group commit) on a thread of its own, and retries until each batch is written. A watchdog releases the
 * waiting writers when a batch times out. While the store is failing, no writer waits. Thread-safe.
 */
final class StoreWriter implements CommitTargets.Storage {

  private static final long TICK_MILLIS = 100;

  /** Extends a tick to the second at which the backend is checked, while nothing is written. */
  private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(1_000 - TICK_MILLIS);

  private static final int PERIODIC_TASKS = 7;
  private static final Duration IDLE_CHECK = Duration.ofSeconds(5);
  private static final int RECENT_KEYS = 4_096;
  private static final int AVERAGED_BATCHES = 8;

  private final StoreBackend backend;
  private final FailurePolicy policy;
  private final LocalEntries all;
  private final EntryLookup registry;
  private final LongConsumer durations;
  private final WriteBacklog backlog = new WriteBacklog();
  private final WriteGroup group = new WriteGroup();
  private final StoreStatus status;
  private final IsolatedWrites isolated;
  private final StoreSynchronizer synchronizer;
  private final Thread thread;
  private final ScheduledExecutorService maintenance;
  private final StoreBackoff retries = new StoreBackoff(StoreBackoff.WRITE);

  /** Saves {@link #confirm} a second write of what the data grid has just written through. Holds only the versions, since entries can be large. */
  private final Map<String, byte[]> recent = BoundedMap.cache(RECENT_KEYS);

  /** The age of the current batch, or -1 without one. Counted in ticks, so that a pause of the JVM is not taken for an outage. */
  private int batchTicks = -1;

  /** Counts what ends the rest of the periodic tasks. */
  private long activity;

  /** The progress of the last synchronization. */
  private final AtomicLong compared = new AtomicLong();

  private volatile long latencyNanos;
  private volatile boolean failing;
  private volatile boolean closing;
  private volatile boolean abandoned;
  private volatile @Nullable LocalEntries lastEntries;

  StoreWriter(
      String node,
      StoreBackend backend,
      FailurePolicy policy,
      LocalEntries all,
      EntryLookup registry,
      OwnEpochs epochs,
      Clock clock,
      LongConsumer durations) {
    this.durations = durations;
    this.backend = backend;
    this.policy = policy;
    this.all = all;
    this.registry = registry;
    this.status = new StoreStatus(backend, policy.refuses(), clock);
    this.isolated =
        new IsolatedWrites(backend, backlog, status, registry, epochs, policy.refuses());
    this.synchronizer = new StoreSynchronizer(backend, backlog, status, all);
    String name = "supervised-" + node + "-store";
    this.thread = DaemonThreads.create(this::work, name);
    this.maintenance = Executors.newScheduledThreadPool(
        PERIODIC_TASKS, task -> DaemonThreads.create(task, name + "-maintenance"));
  }

  /** Also runs a task of the caller periodically. */
  void start(Runnable periodic) {
    backend.attach(all);
    everyActiveTick(periodic);
    thread.start();
    everyActiveTick(() -> {
      if (watch()) {
        group.close(); // the owners must not depend on the database
      }
    });
    everyActiveTick(() -> {
      synchronizer.watch(registry);
      if (synchronizer.hasWork()) {
        endRest();
      }
    });
    everyActiveTick(() -> isolated.retryDue(() -> !failing && !closing));
  }

  /** Writes all entries that the backend lacks, and keeps it synchronized from then on. */
  void catchUp() {
    synchronizer.runNow(all, backlog::awaitCatchUp).ifPresent(reason -> {
      throw StoreLog.LOG.firstWriteFailed(backend, reason);
    });
    follow();
    backlog.awaitCatchUp();
  }

  /** As {@link WriteBacklog#includeDerived}. */
  void includeDerived(ToIntFunction<EntryChange> bytes) {
    backlog.includeDerived(bytes);
  }

  /** Keeps the backend synchronized from now on. */
  void follow() {
    everyActiveTick(synchronizer::runIfDue);
  }

  /** As {@link #everyTick}, but only once a second while nothing is to be written or synchronized. */
  private void everyActiveTick(Runnable task) {
    AtomicLong seen = new AtomicLong(-1);
    everyTick(() -> Waits.untilInterrupted(() -> {
      seen.set(rest(seen.get()));
      task.run();
    }));
  }

  /** Waits unless there is work, or has been since {@code seen}. Returns the present count of the activity. */
  private synchronized long rest(long seen) throws InterruptedException {
    long end = System.nanoTime() + REST_NANOS;
    while (activity == seen
        && batchTicks < 0
        && backlog.size() == 0
        && !synchronizer.hasWork()
        && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return activity;
  }

  private synchronized void endRest() {
    activity++;
    notifyAll();
  }

  /** Runs a task periodically, until the store closes. The task may block. */
  void everyTick(Runnable task) {
    Runnable guarded = () -> {
      try {
        task.run();
      } catch (RuntimeException | Error failure) { // or the executor would never run it again
        if (!maintenance.isShutdown()) { // close() interrupts the tasks
          report(failure);
        }
      }
    };
    var _ = maintenance.scheduleWithFixedDelay(
        guarded, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Completes once the change is written or overdue. */
  CompletableFuture<Void> write(EntryChange change) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Runnable complete = () -> done.complete(null);
    if (status.isReported(change.key())) {
      backlog.add(change);
      complete.run();
    } else {
      backlog.add(new Waiter(change, complete, complete));
    }
    return done;
  }

  @Override
  public void replicateInGroup(Runnable replication) {
    group.add(replication);
  }

  /** Each owner has written its own journal, and {@link #confirm} writes the row of a strict store. */
  @Override
  public void writeThrough(String key, byte[] entry, Runnable done) {
    if (backend.isShared() && !policy.refuses()) {
      var _ = write(EntryChange.write(key, entry)).thenRun(done);
    } else {
      done.run();
    }
  }

  /** Writes the entry unless this node has just done so. */
  @Override
  public void confirm(String key, byte[] entry, Runnable confirmed, Runnable overdue) {
    if (!policy.refuses() || !EntryCodec.isNewer(entry, recent.get(key))) {
      confirmed.run();
    } else {
      backlog.add(new Waiter(EntryChange.write(key, entry), confirmed, overdue));
    }
  }

  void synchronize(LocalEntries entries) {
    synchronizer.request(entries);
    endRest();
  }

  /** The data grid is about to stop. For a shared backend, takes a snapshot of all entries for a last synchronization in {@link #close}. */
  void prepareClose() {
    synchronizer.prepareClose();
    if (!backend.isShared()) {
      return;
    }
    LocalEntries snapshot = all.snapshot();
    lastEntries = new LocalEntries() {
      @Override
      public void forEach(BiConsumer<String, byte[]> action) {
        snapshot.forEach(action.andThen((key, entry) -> compared.incrementAndGet()));
      }

      @Override
      public byte @Nullable [] peek(String key) {
        return snapshot.peek(key);
      }
    };
  }

  boolean isFailing() {
    return failing;
  }

  StoreMetrics metrics() {
    return new StoreMetrics(
        backend.toString(),
        policy.refuses(),
        failing,
        Duration.ofNanos(latencyNanos),
        backlog.size());
  }

  List<Problem> problems() {
    return status.problems(backlog.size());
  }

  private void work() {
    while (!closing) {
      writeNextBatch();
    }
    group.close();
    retries.reset();
    flush();
    LocalEntries last = lastEntries;
    if (last != null && !abandoned) {
      synchronizer.runNow(last, this::flush).ifPresent(status::synchronizationFailed);
      flush();
    }
    if (!abandoned) {
      isolated.retryAll();
    }
    backend.close();
  }

  private void flush() {
    while (!abandoned && backlog.queued() > 0) {
      writeNextBatch();
    }
    synchronized (this) {
      var _ = Thread.interrupted(); // close() meant a batch that has ended meanwhile
    }
  }

  /** Throws nothing, since no other thread would write the backlog. */
  private void writeNextBatch() {
    try {
      if (retries.failures() > 0 || backlog.queued() == 0) {
        group.close(); // no batch may end soon
      }
      TimeUnit.NANOSECONDS.sleep(retries.nanosUntilDue());
      List<EntryChange> batch =
          backlog.nextBatch(failing || retries.failures() > 0 ? Duration.ZERO : IDLE_CHECK);
      if (!batch.isEmpty() || !closing) {
        batchBegins();
        attempt(batch);
      }
    } catch (InterruptedException byClose) {
      retries.reset();
    } catch (RuntimeException | Error unexpected) {
      retries.failed();
      batchBegins(); // the watchdog reports an outage unless a write succeeds in time
      report(unexpected);
    }
  }

  private void attempt(List<EntryChange> batch) throws InterruptedException {
    Set<String> notReplaced;
    try {
      notReplaced = timedWrite(batch);
    } catch (InterruptedException byClose) {
      throw byClose;
    } catch (LockedRowsException locked) {
      batch.stream().filter(locked::isLocked).forEach(backlog::isolate);
      batchEnds();
      return;
    } catch (Exception | Error failure) {
      notWritten(batch, failure);
      return;
    }
    written(batch, notReplaced);
  }

  private void notWritten(List<EntryChange> batch, Throwable failure) {
    retries.failed();
    boolean repeated = failing || retries.failures() > 1;
    if (repeated && backend.rejectsSingleEntries() && !batch.isEmpty()) {
      batch.forEach(backlog::isolate);
      batchEnds();
    } else if (retries.isPersistent()) {
      fail(FailureText.of(failure));
    }
  }

  private void report(Throwable unexpected) {
    try {
      status.failedUnexpectedly(unexpected);
    } catch (RuntimeException | Error outOfMemory) {
      // the thread must survive, and reports its next failure
    }
  }

  private Set<String> timedWrite(List<EntryChange> batch) throws Exception {
    long start = System.nanoTime();
    Set<String> notReplaced = backend.write(batch).keySet();
    if (!batch.isEmpty()) {
      long took = System.nanoTime() - start;
      durations.accept(took);
      long average = latencyNanos;
      latencyNanos = average == 0 ? took : average + (took - average) / AVERAGED_BATCHES;
    }
    return notReplaced;
  }

  private void written(List<EntryChange> batch, Set<String> notReplaced)
      throws InterruptedException {
    List<EntryChange> written = new ArrayList<>(batch.size());
    for (EntryChange change : batch) {
      if (notReplaced.contains(change.key())) {
        backlog.isolate(change);
      } else {
        written.add(change);
        if (change.removal()) {
          recent.remove(change.key());
        } else if (policy.refuses()) {
          recent.put(change.key(), EntryCodec.versionsOf(change.entry()).orElse(change.entry()));
        }
      }
    }
    batchEnds();
    int concurrent = backlog.queued() + group.size();
    Batch.run(() -> backlog.written(written));
    boolean caughtUp = !backlog.isBehind();
    if (caughtUp) {
      status.caughtUp();
    }
    if (caughtUp
        && !closing
        && backend.isShared()
        && concurrent >= WriteGroup.MIN_GATHERED_WRITES) {
      group.gather(backlog, concurrent, latencyNanos);
    } else {
      group.close();
    }
  }

  private synchronized void batchBegins() {
    batchTicks = Math.max(batchTicks, 0); // a retry does not restart the timeout
    endRest();
  }

  private synchronized void batchEnds() {
    retries.reset();
    batchTicks = -1;
    endRest(); // the write may have found the backend stale or rolled back
    if (failing && !abandoned) {
      backlog.resume();
      failing = false;
    }
  }

  /** Returns whether the present batch has taken a whole tick. */
  private synchronized boolean watch() {
    int limit = (int) (policy.timeout().toMillis() / TICK_MILLIS);
    String reason = "no write has succeeded within " + Durations.format(policy.timeout());
    if (!failing && batchTicks >= 0 && ++batchTicks > limit) {
      fail(backend.delay().orElse(reason));
    }
    isolated.releaseOverdue(limit, reason);
    return failing || batchTicks > 1;
  }

  private synchronized void fail(String reason) {
    failing = true;
    status.failing(reason);
    backlog.suspend();
  }

  /** Flushes for as long as the backlog shrinks, and logs how many entries remain unwritten. */
  void close() {
    maintenance.shutdownNow();
    synchronized (this) {
      closing = true;
      backlog.wake();
      if (failing) {
        thread.interrupt(); // retry now, and not on the connection that hangs
      }
    }
    group.close();
    boolean interrupted = Thread.interrupted();
    try {
      long before;
      do {
        before = backlog.size() - compared.get();
        thread.join(policy.hardLimit().toMillis() * 3 / 2); // time to retry an aborted batch
      } while (thread.isAlive() && backlog.size() - compared.get() != before);
      abandon();
      thread.join(TICK_MILLIS);
      var _ = maintenance.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException again) {
      abandon();
      interrupted = true;
    }
    if (backlog.size() > 0) {
      StoreLog.LOG.notFlushed(backlog.size(), backend);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  synchronized void abandon() {
    abandoned = true;
    thread.interrupt();
    backlog.suspend();
  }
}
