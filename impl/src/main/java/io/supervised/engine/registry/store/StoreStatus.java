package io.supervised.engine.registry.store;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.StoreBackend;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks what is wrong with the store, logs each condition once, and lists the current ones as problems. Thread-safe. */
final class StoreStatus {

  private static final int MAX_LOGGED_ROWS = 10;

  /** A repair may take less time than monitoring needs to see its problem. */
  private static final Duration REPAIR_LISTED = Duration.ofMinutes(5);

  /** Unexpected failures that are closer together are one condition. */
  private static final Duration UNEXPECTED_LISTED = Duration.ofMinutes(1);

  private record Fault(String message, Instant since) {}

  private final StoreBackend backend;
  private final Clock clock;
  private final String consequence;
  private final Map<String, Fault> rejected = new LinkedHashMap<>();
  private final Map<String, Fault> foreign = new LinkedHashMap<>();
  private @Nullable Fault outage;
  private @Nullable Fault unsynchronized;
  private @Nullable Fault rollback;
  private Instant rollbackListedUntil = Instant.MIN;
  private int repairedRows;
  private @Nullable Fault unexpected;
  private Instant unexpectedListedUntil = Instant.MIN;

  StoreStatus(StoreBackend backend, boolean refuses, Clock clock) {
    this.backend = backend;
    this.clock = clock;
    this.consequence = refuses ? StoreLog.LOG.refusing() : StoreLog.LOG.continuing();
  }

  synchronized void failing(String reason) {
    outage = update(outage, StoreLog.LOG.notWritten(backend, reason, consequence));
  }

  synchronized void caughtUp() {
    if (outage != null) {
      outage = null;
      StoreLog.LOG.writesAgain(backend);
    }
  }

  synchronized void synchronizationFailed(String reason) {
    if (outage == null) {
      unsynchronized = update(unsynchronized, StoreLog.LOG.notSynchronized(backend, reason));
    }
  }

  synchronized void synchronizationDone() {
    unsynchronized = null;
  }

  /** A thread of the store has caught a failure that is not one of the backend's writes. */
  synchronized void failedUnexpectedly(Throwable failure) {
    Instant now = clock.instant();
    if (!now.isBefore(unexpectedListedUntil)) {
      unexpected = new Fault(StoreLog.LOG.taskFailed(backend, FailureText.of(failure)), now);
      StoreLog.LOG.error(unexpected.message(), failure);
    }
    unexpectedListedUntil = now.plus(UNEXPECTED_LISTED);
  }

  synchronized void rolledBack() {
    if (!rollbackListedUntil.equals(Instant.MAX)) {
      rollback = update(null, StoreLog.LOG.rolledBack(backend));
      rollbackListedUntil = Instant.MAX;
      repairedRows = 0;
    }
  }

  /** Counts a row that the repair writes or deletes. */
  synchronized void repairing() {
    repairedRows++;
  }

  synchronized void repaired() {
    String message = StoreLog.LOG.repaired(backend, repairedRows);
    StoreLog.LOG.warn(message);
    rollback = new Fault(message, requireNonNull(rollback).since());
    rollbackListedUntil = clock.instant().plus(REPAIR_LISTED);
  }

  private Fault update(@Nullable Fault known, String message) {
    if (known == null) {
      StoreLog.LOG.error(message);
    }
    return new Fault(message, known == null ? clock.instant() : known.since());
  }

  synchronized void rejected(EntryChange change, String reason) {
    if (!foreign.containsKey(change.key())) {
      add(
          rejected,
          change,
          StoreLog.LOG.rowRejected(
              backend, change.child(), change.entry().length, reason, consequence));
    }
  }

  synchronized void foreign(EntryChange change) {
    rejected.remove(change.key());
    add(foreign, change, StoreLog.LOG.secondCluster(backend, change.child(), consequence));
  }

  private void add(Map<String, Fault> faults, EntryChange change, String message) {
    Fault known = faults.get(change.key());
    boolean quiet = known == null && faults.size() >= MAX_LOGGED_ROWS;
    faults.put(change.key(), quiet ? new Fault(message, clock.instant()) : update(known, message));
  }

  synchronized void written(String key) {
    rejected.remove(key);
    foreign.remove(key);
  }

  synchronized boolean isForeign(String key) {
    return foreign.containsKey(key);
  }

  synchronized boolean isReported(String key) {
    return rejected.containsKey(key) || foreign.containsKey(key);
  }

  synchronized List<Problem> problems(int backlog) {
    List<Problem> problems = new ArrayList<>();
    list("store-failing", Stream.ofNullable(outage), backlog, problems);
    list("store-second-cluster", foreign.values().stream(), foreign.size(), problems);
    list("store-rejected-rows", rejected.values().stream(), rejected.size(), problems);
    if (clock.instant().isBefore(rollbackListedUntil)) {
      list("store-rolled-back", Stream.ofNullable(rollback), Math.max(1, repairedRows), problems);
    }
    list("store-maintenance", Stream.ofNullable(unsynchronized), 1, problems);
    if (clock.instant().isBefore(unexpectedListedUntil)) {
      list("store-internal-error", Stream.ofNullable(unexpected), 1, problems);
    }
    problems.addAll(backend.problems());
    return problems;
  }

  private static void list(String kind, Stream<Fault> faults, int count, List<Problem> problems) {
    faults
        .findFirst()
        .ifPresent(first -> problems.add(new Problem(kind, first.message(), count, first.since())));
  }
}
