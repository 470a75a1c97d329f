package io.supervised.job.core;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The outcome of a {@link Request}. The records are wire format. */
public sealed interface Answer {

  enum Plain implements Answer {
    /** The request has created its subject, or could. */
    CREATED,
    EXISTS,
    /** A job that had not ended has given way to the submitted one. */
    REPLACED,
    /** The subject does not exist. */
    UNKNOWN,
    FULL,
    /** The page of its value is no longer reserved. */
    STALE_PAGE
  }

  /** The nodes, by name, have permits that the request concerns, and may not have begun them. */
  record Done(List<String> nodes) implements Answer {
    public static final Done ALONE = new Done(List.of());
  }

  /** The batch exists with this size. */
  record OtherSize(int size) implements Answer {}

  /** The node and the fence are those of the running attempt. It is {@code announcing} while its handler has yet to learn of its failure. */
  record JobView(
      Subject job,
      Status status,
      long since,
      int priority,
      int failedAttempts,
      @Nullable String failure,
      boolean retryable,
      @Nullable String node,
      long fence,
      @Nullable Value result,
      boolean announcing)
      implements Answer {}

  record BatchView(int size, int succeeded, int failed, int cancelled) implements Answer {
    public boolean isDone() {
      return succeeded + failed + cancelled == size;
    }
  }

  /** The cursor of the next page is empty after the last. */
  record JobViews(List<JobView> jobs, String next) implements Answer {}

  record Inputs(List<Value> inputs) implements Answer {}

  record PageNumber(long page) implements Answer {}

  /** The failure is null if it has succeeded. */
  record Attempt(
      long ended,
      String node,
      @Nullable String failure,
      @Nullable String trace) {

    int size() {
      return 100 + (failure == null ? 0 : failure.length()) + (trace == null ? 0 : trace.length());
    }
  }

  /** The oldest comes first. */
  record Attempts(List<Attempt> attempts) implements Answer {}

  /** The failed jobs with one {@linkplain Failure#cause cause}. The failure and the time are those of the latest. */
  record Cause(long cause, long jobs, String failure, long time) {}

  /** The limits are those in effect; null while no node takes jobs. */
  record Details(
      @Nullable Limits limits, Limits changed, List<Cause> causes, List<Activity.Interval> activity)
      implements Answer {}

  /**
   * What operators see of a queue.
   *
   * @param oldestWaiting since when; 0 if no job waits
   * @param lastGrant 0 if there was none
   * @param nextStart when the rate allows one; {@link Long#MAX_VALUE} while all waiting jobs are behind a scheduled one of their key
   */
  record Condition(
      long time,
      boolean paused,
      Map<Status, Long> counts,
      long oldestWaiting,
      long lastGrant,
      long nextStart,
      int permits,
      boolean hasTaker,
      boolean hasChangedLimits)
      implements Answer {

    public long count(Status status) {
      return counts.getOrDefault(status, 0L);
    }
  }

  /** An estimate of the bytes of an answer. */
  static int sizeOf(Answer answer) {
    return switch (answer) {
      case JobView job ->
        100
            + (job.failure() == null ? 0 : job.failure().length())
            + (job.result() == null ? 0 : job.result().bytes().length);
      case JobViews views -> views.jobs().stream().mapToInt(Answer::sizeOf).sum();
      case Attempts history ->
        history.attempts().stream().mapToInt(Attempt::size).sum();
      case Inputs all ->
        all.inputs().stream().mapToInt(input -> 20 + input.bytes().length).sum();
      case Details details ->
        50 * details.activity().size()
            + details.causes().stream()
                .mapToInt(cause -> 50 + cause.failure().length())
                .sum();
      default -> 10;
    };
  }

  /** The answer of a queue that does not exist yet, to a request that does not create it. */
  static Answer ofEmptyQueue(Request request) {
    return switch (request) {
      case Request.Admit admit -> admit.jobs() > admit.capacity() ? Plain.FULL : Plain.CREATED;
      case Request.ListJobs _, Request.LookFrom _ -> new JobViews(List.of(), "");
      case Request.Sample _ -> new Inputs(List.of());
      case Request.Survey _ -> new Condition(0, false, Map.of(), 0, 0, 0, 0, false, false);
      case Request.Examine _ -> new Details(null, Limits.UNCHANGED, List.of(), List.of());
      default -> Plain.UNKNOWN;
    };
  }
}
