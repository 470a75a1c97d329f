package io.supervised.engine.registry.store;

import io.supervised.engine.base.thread.Batch;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The writes that will form the next batch of a busy database. They cannot be stored before the present batch is, so the group holds back their
 * frames, and each owner receives them in one message. To the owners, that is only a delay of the network. Thread-safe.
 */
final class WriteGroup {

  /** So many writes close the group. They fill their messages anyway, so they are replicated while the present batch is written. */
  static final int FULL = 24;

  /** With fewer concurrent writes, no batch waits for more. */
  static final int MIN_GATHERED_WRITES = 8;

  /** Waiting for more would leave too few callers to run while the batch is written. */
  private static final int MAX_GATHERED_WRITES = 16;

  private static final long MAX_GATHERING_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final Duration MAX_WAIT_FOR_OWNERS = Duration.ofMillis(20);

  private final Set<Runnable> flushes = new LinkedHashSet<>();
  private final Batch.Scope scope = this::defer;
  private final Runnable signal = this::signal;
  private final Runnable close = this::close;
  private volatile boolean open;
  private int size;

  /** The size below which a new write need not wake the writer. */
  private int wanted = Integer.MAX_VALUE;

  /** Holds back the frames of later writes, until {@link #send} or {@link #close}. */
  void open() {
    open = true;
  }

  /** Runs the replication of a write, as a member of the group if that is open. */
  void add(Runnable replication) {
    if (!open) {
      replication.run();
      return;
    }
    Batch.within(scope, replication);
    Runnable next = count();
    if (next != null && !Batch.deferOnThisThread(next)) {
      next.run();
    }
  }

  private synchronized boolean defer(Runnable flush) {
    if (!open) {
      return false;
    }
    flushes.add(flush);
    return true;
  }

  /** Counts a write, and returns what is due with it. */
  private synchronized @Nullable Runnable count() {
    if (!open) {
      return null;
    }
    size++;
    return size >= wanted ? signal : size >= FULL ? close : null;
  }

  private synchronized void signal() {
    notifyAll();
  }

  /** The number of writes since the last {@link #send}. */
  synchronized int size() {
    return size;
  }

  /**
   * Waits at most the duration of a write for the callers of the last batch to join the next one. An open group is then sent, and the writer also
   * waits for its first confirmations. A statement or a message costs much more than one more entry in it.
   */
  void gather(WriteBacklog backlog, int concurrent, long writeNanos) throws InterruptedException {
    int writes = Math.min(concurrent, MAX_GATHERED_WRITES);
    Duration limit = Duration.ofNanos(Math.min(writeNanos, MAX_GATHERING_NANOS));
    if (!open) {
      backlog.awaitQueued(writes, limit);
      open();
      return;
    }
    awaitSize(writes - backlog.queued(), limit);
    int queued = backlog.queued();
    if (send() && queued < writes) {
      backlog.awaitQueued(queued + 1, MAX_WAIT_FOR_OWNERS);
    }
  }

  /** Waits until the group has a size or is closed, or the time has passed. For the one thread that writes. */
  synchronized void awaitSize(int writes, Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    wanted = writes;
    try {
      while (open && size < writes && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } finally {
      wanted = Integer.MAX_VALUE;
    }
  }

  /** Sends the frames that are held back, and begins the next group. Returns whether there were any. */
  boolean send() {
    List<Runnable> due = takeFlushes();
    Batch.run(() -> due.forEach(Batch::runAtEnd)); // a failure strands no other owner's frames
    return !due.isEmpty();
  }

  private synchronized List<Runnable> takeFlushes() {
    List<Runnable> due = List.copyOf(flushes);
    flushes.clear();
    size = 0;
    return due;
  }

  /** Sends the frames that are held back, and holds back no further ones. */
  void close() {
    open = false;
    signal();
    var _ = send();
  }
}
