package io.supervised.engine.feature.outbox;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.engine.registry.store.backend.OutboxRows.Page;
import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the committed rows of subjects to their receivers, and deletes them. It always reads the rows from the table,
 * because a transaction manager can report a commit that the database has rolled back. Subjects that are due at once share a query,
 * and those with one destination also a call of their receiver. Thread-safe.
 */
final class Handoffs {

  /** The most subjects that share a query. */
  static final int SUBJECTS_PER_READ = 100;

  private static final int THREADS = 32;
  private static final long IDLE_SECONDS = 10;

  /** Further subjects wait in the table. */
  private static final int MAX_SUBJECTS = 10_000;

  /** Carries out the messages in rows. */
  interface Receiver {

    /** Rows with equal destinations may be received together. It must not throw. */
    Object destinationOf(Row row);

    void receive(List<Row> rows);
  }

  /** A subject that is due, is being handed over, or waits for its turn in a lane. */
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
  private final Receiver receiver;
  private final ThreadPoolExecutor threads;
  private final Map<String, Subject> subjects = new HashMap<>();

  /** The subjects of each lane, of which only the first has its turn. */
  private final Map<String, Queue<String>> lanes = new HashMap<>();

  /** The subjects whose next pass may begin. */
  private final Queue<String> due = new ArrayDeque<>();

  /** Whether a task reads, or will read, the rows of due subjects. */
  private boolean reading;

  Handoffs(OutboxRows table, Receiver receiver, ThreadFactory factory) {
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
        makeDue(key);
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

  private void makeDue(String key) {
    due.add(key);
    readSoon();
  }

  /** The read waits behind the earlier deliveries, so at most one result of a query waits for threads. */
  private void readSoon() {
    if (!reading && !due.isEmpty()) {
      reading = true;
      execute(this::readDue);
    }
  }

  private synchronized void execute(Runnable task) {
    if (!threads.isShutdown()) {
      threads.execute(task);
    }
  }

  private void readDue() {
    List<String> keys = beginPasses();
    try {
      read(keys).ifPresent(small -> distribute(keys, small));
    } finally {
      synchronized (this) {
        reading = false;
        readSoon();
      }
    }
  }

  private Optional<Map<String, List<Row>>> read(List<String> keys) {
    try {
      return keys.isEmpty() ? Optional.empty() : Optional.of(table.readSmall(keys));
    } catch (Exception | Error failed) {
      keys.forEach(key -> endPass(key, failed));
      return Optional.empty();
    }
  }

  private synchronized List<String> beginPasses() {
    List<String> keys = new ArrayList<>();
    while (keys.size() < SUBJECTS_PER_READ && !due.isEmpty()) {
      keys.add(due.remove());
      Subject subject = requireNonNull(subjects.get(keys.getLast()));
      subject.running = subject.next;
      subject.next = null;
    }
    return keys;
  }

  private void distribute(List<String> keys, Map<String, List<Row>> small) {
    Map<Object, List<Row>> destinations = new LinkedHashMap<>();
    for (String key : keys) {
      List<Row> rows = small.get(key);
      if (rows == null
          || rows.stream().anyMatch(row -> OutboxMessage.isInSequence(row.content()))) {
        execute(() -> handOverAlone(key));
      } else if (rows.isEmpty()) {
        endPass(key, null);
      } else {
        destinations
            .computeIfAbsent(receiver.destinationOf(rows.getFirst()), _ -> new ArrayList<>())
            .addAll(rows);
      }
    }
    destinations.values().forEach(rows -> execute(() -> handOverTogether(rows)));
  }

  /** After a failure, each subject is handed over by itself, so that one bad message holds up no other subject. */
  private void handOverTogether(List<Row> rows) {
    List<String> keys = rows.stream().map(Row::subject).distinct().toList();
    try {
      receiver.receive(rows);
      deletion.delete(rows);
    } catch (Exception | Error failed) {
      OutboxLog.LOG.debug("A shared handoff has failed, and is repeated for each subject", failed);
      keys.forEach(key -> execute(() -> handOverAlone(key)));
      return;
    }
    keys.forEach(key -> endPass(key, null));
  }

  private void handOverAlone(String key) {
    try {
      handOverRows(key, null);
    } catch (Exception | Error failed) {
      endPass(key, failed);
      return;
    }
    endPass(key, null);
  }

  /** {@code last} is null for all rows, or the id of one whose turn in its sequence has come. */
  private void handOverRows(String key, @Nullable String last) throws Exception {
    Page page;
    List<Row> rows;
    do {
      page = table.read(key);
      rows = page.rows().stream()
          .takeWhile(row -> last == null || row.id().compareTo(last) <= 0)
          .toList();
      handOverEach(rows, last != null);
    } while (page.hasMore() && rows.size() == page.rows().size());
  }

  /** A message in a sequence is received only by way of its place, so that no node and no sweep lets it pass another. */
  private void handOver(Row row, boolean hasTurn) throws Exception {
    OutboxMessage message =
        OutboxMessage.isInSequence(row.content()) ? OutboxMessage.decode(row.content()) : null;
    if (message != null && row.subject().equals(message.sequence())) {
      handOverRows(message.key(), row.id());
    } else if (message != null && !hasTurn) {
      handOverRows(requireNonNull(message.sequence()), row.id());
      handOverRows(row.subject(), row.id()); // it remains if an operator has deleted its place
    } else {
      receiver.receive(List.of(row));
    }
  }

  private void handOverEach(List<Row> rows, boolean haveTurn) throws Exception {
    int received = 0;
    try {
      for (Row row : rows) {
        handOver(row, haveTurn);
        received++;
      }
    } finally {
      if (received > 0) {
        deletion.delete(rows.subList(0, received));
      }
    }
  }

  /** The pass completes before its subject is forgotten, so that a node is not idle while a failure is still to be recorded. */
  private void endPass(String key, @Nullable Throwable failure) {
    runningPass(key).ifPresent(pass -> {
      var _ = failure == null ? pass.complete(null) : pass.completeExceptionally(failure);
    });
    proceed(key);
  }

  private synchronized Optional<CompletableFuture<Void>> runningPass(String key) {
    return Optional.ofNullable(subjects.get(key)).map(subject -> subject.running);
  }

  private synchronized void proceed(String key) {
    Subject subject = subjects.get(key);
    if (subject == null) {
      return; // closed
    } else if (subject.next != null) {
      makeDue(key);
      return;
    }
    subjects.remove(key);
    Optional.ofNullable(subject.lane).ifPresent(this::advance);
  }

  private void advance(String lane) {
    Queue<String> waiting = requireNonNull(lanes.get(lane));
    waiting.remove();
    String next = waiting.peek();
    if (next == null) {
      lanes.remove(lane);
    } else {
      makeDue(next);
    }
  }

  /** The remaining rows stay in the table, for the sweep of another node or of the next start. */
  void close() {
    List<Subject> unfinished;
    synchronized (this) {
      threads.shutdownNow();
      unfinished = List.copyOf(subjects.values());
      subjects.clear();
      due.clear();
    }
    unfinished.stream()
        .flatMap(subject -> Stream.of(subject.running, subject.next))
        .filter(Objects::nonNull)
        .forEach(pass -> pass.completeExceptionally(OutboxLog.LOG.stopped()));
  }
}
