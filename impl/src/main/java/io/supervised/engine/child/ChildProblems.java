package io.supervised.engine.child;

import io.supervised.StateUnavailableException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Remembers the failed starts and scheduled runs of this node's children, for callers and for the problem list. Thread-safe. */
public final class ChildProblems {
  private static final int CAPACITY = 10_000;
  private static final String UNREAD = ""; // the bean of a child whose entry was not read

  /** How long the failure of a first call is listed, which leaves no child behind. */
  private static final Duration RETENTION = Duration.ofMinutes(1);

  /** How long a failure to read the store is listed. No attempt follows once the callers have given up, so no success would end it. */
  private static final Duration STORE_RETENTION = Duration.ofSeconds(5);

  private final Map<String, Failure> starts = new BoundedMap<>(CAPACITY);
  private final Map<String, Failure> runs = new BoundedMap<>(CAPACITY);

  /** For each child that is to end, the failure after which its start is tried again. */
  private final Map<String, Failure> retriedForEnd = new BoundedMap<>(CAPACITY);

  private volatile RunFailureListener runFailures = (child, method, cause) -> {};

  private final Supplier<List<Problem>> ofDeliveries;

  public ChildProblems(Supplier<List<Problem>> ofDeliveries) {
    this.ofDeliveries = ofDeliveries;
  }

  /** Is notified of each failed scheduled run, on the child's thread; must not block. */
  public interface RunFailureListener {
    void failed(String child, String method, String cause);
  }

  public void onRunFailure(RunFailureListener listener) {
    runFailures = listener;
  }

  /** The last failure of a child; {@code source} is the bean or method by which the problem list groups it. */
  private record Failure(
      String child,
      String source,
      String cause,
      FailureReason reason,
      boolean onDemand,
      boolean ofStore,
      Instant since,
      long nanos) {
    boolean isWithin(Duration time) {
      return System.nanoTime() - nanos < time.toNanos();
    }
  }

  public void startFailed(String child, SupervisedBean bean, Throwable cause) {
    add(starts, child, child, bean.name(), bean.policy().onDemand().isPresent(), cause);
  }

  /** The start has failed here but moves on to another node, so callers keep waiting. */
  public void relocating(String child, SupervisedBean bean, Throwable cause) {
    add(starts, child, child, bean.name(), false, cause);
  }

  public synchronized void started(String child) {
    starts.remove(child);
    retriedForEnd.remove(child);
  }

  /** Records why the stored entry of a child cannot be read, for the callers that keep waiting; null once it was read. */
  public synchronized void lookedUp(String child, @Nullable Throwable failure) {
    if (failure != null) {
      add(starts, child, child, UNREAD, false, failure);
    } else {
      starts.computeIfPresent(child, (name, last) -> last.source().equals(UNREAD) ? null : last);
    }
  }

  /** As {@link #lookedUp}, for a failure that lasts, so that callers do not wait. */
  public void entryLost(String child, Throwable failure) {
    add(starts, child, child, UNREAD, true, failure);
  }

  public void runFailed(ChildPlan child, String method, Throwable cause) {
    runFailures.failed(child.name(), method, Thrown.text(cause));
    String source = child.bean().name() + "." + method;
    add(runs, method + " " + child.name(), child.name(), source, false, cause);
  }

  public synchronized void runSucceeded(ChildPlan child, String method) {
    if (!runs.isEmpty()) {
      runs.remove(method + " " + child.name());
    }
  }

  private void add(
      Map<String, Failure> failures,
      String key,
      String child,
      String source,
      boolean onDemand,
      Throwable cause) {
    String text = Thrown.text(cause); // runs the application's code, so not under the lock
    FailureReason reason = StartFailure.reasonOf(cause);
    boolean ofStore =
        cause instanceof StateUnavailableException && (onDemand || source.equals(UNREAD));
    synchronized (this) {
      Failure before = failures.remove(key);
      Instant since = before == null ? Instant.now() : before.since();
      failures.put(
          key,
          new Failure(child, source, text, reason, onDemand, ofStore, since, System.nanoTime()));
    }
  }

  /** The failure of the child's last start on this node, if that has failed. */
  public synchronized Optional<StartFailure> startFailure(String child) {
    return Optional.ofNullable(starts.get(child))
        .map(last -> new StartFailure(
            last.onDemand(), Long.toHexString(last.nanos()), last.reason(), last.cause()));
  }

  /**
   * Whether a child that is to end must do so without an activation. A failure from before the first question proves
   * nothing, and neither does a transient one. The caller therefore tries the start, and asks again.
   */
  public synchronized boolean cannotStart(String child) {
    Failure last = starts.get(child);
    if (last == null || startFailure(child).orElseThrow().isTransient()) {
      retriedForEnd.remove(child);
      return false;
    }
    Failure retried = retriedForEnd.put(child, last);
    return retried != null && !retried.equals(last) && last.isWithin(RETENTION);
  }

  /** Whether it is too early for another start on demand. */
  public synchronized boolean hasJustFailed(String child) {
    Failure last = starts.get(child);
    // The callers that wait must see the failure before their retries cause the next attempt.
    return last != null && last.isWithin(Duration.ofMillis(Backoff.FAILURE.millis()));
  }

  /**
   * One problem for each affected bean or method.
   *
   * @param isHere whether a child exists and belongs to this node
   */
  public List<Problem> list(Predicate<String> isHere, Stream<StateOperations> running) {
    Predicate<Failure> current = failure -> failure.ofStore()
        ? failure.isWithin(STORE_RETENTION)
        : isHere.test(failure.child()) || (failure.onDemand() && failure.isWithin(RETENTION));
    List<Problem> problems = new ArrayList<>();
    summarize(
        "start-failing", copy(starts).filter(current), ChildProblems::describeStarts, problems);
    summarize(
        "state-unsaved",
        running.flatMap(ChildProblems::unsaved),
        ChildLog.LOG::statesUnsaved,
        problems);
    summarize(
        "scheduled-run-failed", copy(runs).filter(current), ChildLog.LOG::runsFailed, problems);
    problems.addAll(ofDeliveries.get());
    return problems;
  }

  private static String describeStarts(String bean, int count, String child, String cause) {
    return bean.equals(UNREAD)
        ? ChildLog.LOG.entriesUnread(count, child, cause)
        : ChildLog.LOG.startsFailing(bean, count, child, cause);
  }

  private synchronized Stream<Failure> copy(Map<String, Failure> failures) {
    return List.copyOf(failures.values()).stream();
  }

  private static Stream<Failure> unsaved(StateOperations state) {
    ChildPlan child = state.child().plan();
    return state.keeper().failure().stream().map(failure -> {
      String cause = Thrown.text(failure.cause());
      return new Failure(
          child.name(),
          child.bean().name(),
          cause,
          FailureReason.NODE,
          false,
          false,
          failure.since(),
          0);
    });
  }

  private interface Description {
    String of(String source, int count, String child, String cause);
  }

  private static void summarize(
      String kind, Stream<Failure> failures, Description description, List<Problem> problems) {
    failures
        .collect(Collectors.groupingBy(Failure::source, TreeMap::new, Collectors.toList()))
        .forEach((source, group) -> {
          Failure oldest = Collections.min(group, Comparator.comparing(Failure::since));
          problems.add(new Problem(
              kind,
              description.of(source, group.size(), oldest.child(), oldest.cause()),
              group.size(),
              oldest.since()));
        });
  }
}
