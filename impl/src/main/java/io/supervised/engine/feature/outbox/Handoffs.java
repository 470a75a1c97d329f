package io.supervised.engine.feature.outbox;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.engine.registry.store.backend.OutboxRows.Page;
import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the committed rows of subjects to their receivers, and deletes them. It always reads the rows from the table,
 * because a transaction manager can report a commit that the database has rolled back. Thread-safe.
 */
final class Handoffs {

  private static final int THREADS = 32;
  private static final long IDLE_SECONDS = 10;

  /** Further subjects wait in the table. */
  private static final int MAX_SUBJECTS = 10_000;

  /** A subject that has a task, or waits for its turn in a lane. */
  private static final class Subject {
    @Nullable
    String lane;

    /** The pass that has begun. It may have read the rows before the latest commit. */
    @Nullable
    CompletableFuture<Void> running;

    /** The pass that has not begun. */
    @Nullable
    CompletableFuture<Void> next;
  }

  private final OutboxRows table;
  private final GroupedDeletion deletion;
  private final Consumer<Row> receiver;
  private final ThreadPoolExecutor threads;
  private final Map<String, Subject> subjects = new HashMap<>();

  /** The subjects of each lane, of which only the first has a task. */
  private final Map<String, Queue<String>> lanes = new HashMap<>();

  Handoffs(OutboxRows table, Consumer<Row> receiver, ThreadFactory factory) {
    this.table = table;
    this.deletion = new GroupedDeletion(table);
    this.receiver = receiver;
    this.threads = new ThreadPoolExecutor(
        THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    threads.allowCoreThreadTimeOut(true);
  }

  /** Completes when the rows that the subject has at present are handed over and deleted. Does not block. */
  CompletableFuture<Void> request(String key) {
    return request(key, null);
  }

  /** The same after the subjects that were requested earlier with this lane. */
  synchronized CompletableFuture<Void> request(String key, @Nullable String lane) {
    Subject subject = subjects.get(key);
    if (threads.isShutdown()) {
      return CompletableFuture.failedFuture(OutboxLog.LOG.stopped());
    } else if (subject == null) {
      if (subjects.size() >= MAX_SUBJECTS) {
        return CompletableFuture.failedFuture(OutboxLog.LOG.overloaded(MAX_SUBJECTS));
      }
      if (lane == null || !lanes.containsKey(lane)) {
        threads.execute(() -> work(key));
      }
      if (lane != null) {
        lanes.computeIfAbsent(lane, first -> new ArrayDeque<>()).add(key);
      }
      subject = new Subject();
      subject.lane = lane;
      subjects.put(key, subject);
    }
    if (subject.next == null) {
      subject.next = new CompletableFuture<>();
    }
    return subject.next;
  }

  /** The last pass that was requested, unless it has ended. */
  synchronized Optional<CompletableFuture<Void>> pending(String key) {
    return Optional.ofNullable(subjects.get(key))
        .map(subject -> subject.next == null ? subject.running : subject.next);
  }

  synchronized boolean isIdle() {
    return subjects.isEmpty();
  }

  private void work(String key) {
    for (CompletableFuture<Void> pass = begin(key); pass != null; pass = begin(key)) {
      try {
        handOver(key);
        pass.complete(null);
      } catch (Exception | Error failed) {
        pass.completeExceptionally(failed);
      }
    }
  }

  private synchronized @Nullable CompletableFuture<Void> begin(String key) {
    Subject subject = subjects.get(key);
    if (subject == null) {
      return null; // closed
    } else if (subject.next == null) {
      subjects.remove(key);
      Optional.ofNullable(subject.lane).ifPresent(this::advance);
      return null;
    }
    subject.running = subject.next;
    subject.next = null;
    return subject.running;
  }

  private void advance(String lane) {
    Queue<String> waiting = requireNonNull(lanes.get(lane));
    waiting.remove();
    String next = waiting.peek();
    if (next == null) {
      lanes.remove(lane);
    } else {
      threads.execute(() -> work(next));
    }
  }

  private void handOver(String key) throws Exception {
    Page page;
    do {
      page = table.read(key);
      int received = 0;
      try {
        for (Row row : page.rows()) {
          receiver.accept(row);
          received++;
        }
      } finally {
        if (received > 0) {
          deletion.delete(page.rows().subList(0, received));
        }
      }
    } while (page.hasMore());
  }

  /** The remaining rows stay in the table, for the sweep of another node or of the next start. */
  void close() {
    List<Subject> unfinished;
    synchronized (this) {
      threads.shutdownNow();
      unfinished = List.copyOf(subjects.values());
      subjects.clear();
    }
    for (Subject subject : unfinished) {
      if (subject.next != null) {
        subject.next.completeExceptionally(OutboxLog.LOG.stopped());
      }
    }
  }
}
