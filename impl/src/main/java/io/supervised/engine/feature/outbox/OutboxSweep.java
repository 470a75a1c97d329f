package io.supervised.engine.feature.outbox;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.engine.registry.store.backend.OutboxRows.Header;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands over the rows that no commit has led to: those of former members, and those whose handoff has failed or found no
 * room. It reports the rows that remain. Thread-safe.
 */
final class OutboxSweep {

  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** The rows of another member are left to it for this long. It misses a row only if the database commits after its failure report. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The intervals from a sweep that has left rows to the next one. */
  private static final Backoff INTERVALS_AFTER_FAILURE = new Backoff(1, 8);

  private static final int PAGE_ROWS = 1_000;

  /** One query of {@link Handoffs}, so that a backlog delays new commits only briefly. */
  private static final int CONCURRENT_SUBJECTS = Handoffs.SUBJECTS_PER_READ;

  /**
   * What a sweep needs to know of the cluster.
   *
   * @param self the incarnation of this node
   * @param members the incarnations of all members
   * @param responsible whether this node sweeps for the others
   */
  record Membership(String self, Set<String> members, boolean responsible) {}

  /** The rows that a sweep has left, and the first cause. */
  private static final class Remainder {
    long rows;

    @Nullable
    String cause;

    void add(long further, String where, Throwable failure) {
      rows += further;
      if (cause == null) {
        cause = where + SqlErrors.describe(failure);
      }
    }

    Optional<String> describe() {
      return Optional.ofNullable(cause).map(OutboxLog.LOG::stalled);
    }
  }

  private record Pass(String subject, int rows, CompletableFuture<Void> outcome) {}

  private final OutboxRows table;
  private final Handoffs handoffs;
  private final Supplier<Optional<Membership>> membership;

  /** Whether the table may have rows of this node that no handoff will read. */
  private final AtomicBoolean owed = new AtomicBoolean();

  private volatile @Nullable Problem problem;
  private volatile boolean sweepsOwnRows;
  private int failures;
  private long skipped;

  /** The membership is empty without quorum. */
  OutboxSweep(OutboxRows table, Handoffs handoffs, Supplier<Optional<Membership>> membership) {
    this.table = table;
    this.handoffs = handoffs;
    this.membership = membership;
  }

  /** Makes the next sweep hand over all rows of this node. */
  void includeOwnRows() {
    owed.set(true);
  }

  /** Whether no row of this node waits for a sweep. */
  boolean isIdle() {
    return !owed.get() && !sweepsOwnRows;
  }

  Optional<Problem> problem() {
    return Optional.ofNullable(problem);
  }

  /** Blocks; to be called once in each {@link #INTERVAL}. */
  synchronized void sweepIfDue() {
    Membership now = membership.get().orElse(null);
    if (now == null || (failures > 0 && ++skipped < INTERVALS_AFTER_FAILURE.after(failures))) {
      return;
    }
    sweepsOwnRows = owed.get();
    boolean own = sweepsOwnRows && owed.getAndSet(false);
    long time = System.currentTimeMillis();
    Remainder left = !own && !now.responsible()
        ? new Remainder()
        : sweep(row -> (own && row.node().equals(now.self()))
            || (now.responsible()
                && (!now.members().contains(row.node())
                    || time - row.created() > PATIENCE.toMillis())));
    if (own && left.cause != null) {
      owed.set(true);
    }
    sweepsOwnRows = false;
    skipped = 0;
    failures = left.cause == null ? 0 : failures + 1;
    problem = left.describe()
        .map(message -> Problems.following(
            problem, "outbox-stalled", message, Math.max(1, left.rows), OutboxLog.LOG::warn))
        .orElse(null);
  }

  /** Hands over all committed rows, and blocks meanwhile. Returns why some remain. */
  Optional<String> sweepAll() {
    return sweep(row -> true).describe();
  }

  private Remainder sweep(Predicate<Header> due) {
    Remainder left = new Remainder();
    Deque<Pass> passes = new ArrayDeque<>();
    try {
      List<Header> page = table.listAfter(OutboxRows.START, PAGE_ROWS);
      while (!page.isEmpty()) {
        Map<String, Integer> subjects = new LinkedHashMap<>();
        page.stream().filter(due).forEach(row -> subjects.merge(row.subject(), 1, Integer::sum));
        for (Map.Entry<String, Integer> each : subjects.entrySet()) {
          awaitAllBut(CONCURRENT_SUBJECTS - 1, passes, left);
          passes.add(new Pass(each.getKey(), each.getValue(), handoffs.request(each.getKey())));
        }
        page = page.size() < PAGE_ROWS
            ? List.of()
            : table.listAfter(page.get(page.size() - 1).subject(), PAGE_ROWS);
      }
      awaitAllBut(0, passes, left);
    } catch (Exception failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      left.add(0, "", failed);
    }
    return left;
  }

  private static void awaitAllBut(int running, Deque<Pass> passes, Remainder left)
      throws InterruptedException {
    while (passes.size() > running) {
      Pass pass = passes.remove();
      try {
        Waits.get(pass.outcome());
      } catch (ExecutionException failed) {
        Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
        left.add(pass.rows(), "subject '" + pass.subject() + "': ", cause);
      }
    }
  }
}
