package io.supervised.job;

import static java.util.Objects.requireNonNull;

import io.supervised.job.Protocol.Candidate;
import io.supervised.job.Protocol.Permit;
import io.supervised.job.Protocol.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The link between one worker and one queue. It has at most one {@link Report} in flight, which carries all that has happened
 * since the last one, so the writes of the dispatcher are batched under load. Thread-safe.
 */
final class QueueClient {

  /** Makes up for a lost call of {@link JobWorker#wake}. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(10);

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final Duration AFTER_UNREACHABLE_JOB = Duration.ofSeconds(2);

  /** Beyond this, a query is cheaper. */
  private static final int MAX_OFFERS = 2_000;

  private final WorkerContext worker;
  private final String queue;

  /** Null if this node runs no jobs of the queue. */
  private final @Nullable QueueDefinition definition;

  private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();
  private final List<Candidate> done = new ArrayList<>();
  private final List<Candidate> offers = new ArrayList<>();

  /** At first, because offers were dropped while the node had no worker. */
  private boolean incomplete = true;

  /** When the queue should look again for a job that was unreachable; null if there was none. */
  private @Nullable Instant recheck;

  /** Whether something has happened that no report has carried. */
  private boolean pending = true;

  private boolean reporting;
  private int failures;
  private boolean taking;
  private long sequence;
  private long notBefore = System.nanoTime();
  private Instant reported = Instant.EPOCH;

  QueueClient(WorkerContext worker, String queue, @Nullable QueueDefinition definition) {
    this.worker = worker;
    this.queue = queue;
    this.definition =
        definition != null && worker.activation().nodeLabels().containsAll(definition.labels())
            ? definition
            : null;
  }

  void offer(Candidate job) {
    addOffers(List.of(job));
    report();
  }

  private synchronized void addOffers(List<Candidate> further) {
    offers.addAll(further);
    if (offers.size() > MAX_OFFERS) {
      offers.clear();
      incomplete = true;
    }
  }

  /** Has a report sent, without blocking. */
  void report() {
    if (beginReporting() && !worker.activation().fork(this::reportWhilePending)) {
      synchronized (this) {
        reporting = false;
      }
      worker.alert().run();
    }
  }

  private synchronized boolean beginReporting() {
    pending = true;
    if (reporting || System.nanoTime() - notBefore < 0) {
      return false;
    }
    reporting = true;
    return true;
  }

  /** Returns whether the next tick should follow soon. */
  boolean tick() {
    var _ = tickAttempts();
    if (isReportDue()) {
      report();
    }
    synchronized (this) {
      return pending || !attempts.isEmpty();
    }
  }

  /** Returns whether any attempt runs. */
  boolean tickAttempts() {
    attempts.values().forEach(Attempt::tick);
    return !attempts.isEmpty();
  }

  private synchronized boolean isReportDue() {
    if (recheck != null && !worker.self().now().isBefore(recheck)) {
      recheck = null;
      incomplete = true;
      pending = true;
    }
    return pending
        || taking != takesJobs()
        || (definition != null
            && Duration.between(reported, worker.self().now()).abs().compareTo(HEARTBEAT) >= 0);
  }

  private boolean takesJobs() {
    return definition != null
        && worker.self().isActive()
        && !worker.activation().isNodeDraining();
  }

  private void reportWhilePending() {
    for (Report report = nextReport(); report != null; report = nextReport()) {
      try {
        worker
            .supervisor()
            .entities(QueueEntity.class)
            .get(queue)
            .exchange(report)
            .forEach(this::begin);
        synchronized (this) {
          failures = 0;
        }
      } catch (RuntimeException | Error failed) {
        retryLater(report, failed);
        return;
      }
    }
  }

  /** Null if nothing is pending, which ends the reporting. */
  private synchronized @Nullable Report nextReport() {
    reporting = pending;
    if (!pending) {
      return null;
    }
    taking = takesJobs();
    reported = worker.self().now();
    Report report = new Report(
        worker.self().node(),
        worker.self().token(),
        ++sequence,
        taking ? requireNonNull(definition).limits() : null,
        attempts.values().stream()
            .map(Attempt::permit)
            .sorted(Comparator.comparingLong(Permit::fence))
            .toList(),
        List.copyOf(done),
        List.copyOf(offers),
        incomplete);
    done.clear();
    offers.clear();
    incomplete = false;
    pending = false;
    return report;
  }

  private synchronized void retryLater(Report lost, Throwable failed) {
    Messages.logQueueUnreachable(queue, ++failures, failed);
    done.addAll(lost.done());
    addOffers(lost.offers());
    incomplete |= lost.incomplete();
    notBefore = System.nanoTime() + RETRY_NANOS;
    pending = true;
    reporting = false;
    worker.alert().run();
  }

  private void begin(Permit permit) {
    Attempt attempt = new Attempt(worker, requireNonNull(definition), permit);
    attempts.put(permit.fence(), attempt);
    if (!worker.activation().forkWithoutRequest(() -> run(attempt))) {
      attempts.remove(permit.fence());
      synchronized (this) {
        pending = true;
      }
    }
    worker.alert().run();
  }

  /** The thread of the attempt sends the report, because a worker that stops can fork no other. */
  private void run(Attempt attempt) {
    Attempt.Outcome outcome = Attempt.Outcome.UNREACHABLE;
    try {
      outcome = attempt.run();
    } finally {
      synchronized (this) {
        attempts.remove(attempt.permit().fence());
        if (outcome != Attempt.Outcome.RETURNED) {
          done.add(attempt.permit().candidate());
        }
        if (outcome == Attempt.Outcome.UNREACHABLE && recheck == null) {
          recheck = worker.self().now().plus(AFTER_UNREACHABLE_JOB);
        }
      }
      if (!worker.self().isActive()) {
        worker.alert().run(); // the stop waits for the loop
      }
      if (beginReporting()) {
        reportWhilePending();
      }
    }
  }

  @Nullable
  Integer progressOf(long fence) {
    Attempt attempt = attempts.get(fence);
    return attempt == null ? null : attempt.percent();
  }
}
