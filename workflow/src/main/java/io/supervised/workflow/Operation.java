package io.supervised.workflow;

import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One entry of a {@link Journal}, as {@link History.Entry} describes it. Its field names are a stored format. */
final class Operation {

  /** The backoff of a step that the node refuses. It never ends, but is logged after these attempts. */
  static final Retry AFTER_REFUSAL = new Retry(10, Duration.ofSeconds(1), Duration.ofSeconds(30));

  final String name;
  final Kind kind;
  State state = State.PENDING;
  int attempts;

  /** The attempts that do not count, because the node has refused a call of the body. */
  int refusals;

  /**
   * False, unless an earlier release has recorded it: then true if it stood in a {@code finally} block or the like, and
   * null if that release could not tell.
   */
  @Nullable
  Boolean cleanUp;

  /**
   * Whether it was recorded ahead of its place in the code, so that a replay may pass it by. Either it has followed the
   * failure of a step that runs again, or the code has moved it from the method into a clean-up or compensation.
   */
  boolean premature;

  /** Whether it is {@link #premature}, and may have undone the method's work, which therefore must not continue. */
  boolean unwound;

  /** Whether {@link Steps#run} has attempted it, so that it has no value for {@link Steps#call}. */
  boolean withoutResult;

  /** In epoch milliseconds. */
  long time;

  /** As {@link Values} stores it. */
  @Nullable
  Object value;

  @Nullable
  Failure failure;

  Operation(String name, Kind kind, long due) {
    this.name = name;
    this.kind = kind;
    this.time = due;
  }

  void end(State outcome, long now) {
    state = outcome;
    time = now;
  }

  void attemptFailed(Throwable thrown) {
    attempts++;
    failure = Failure.of(name, thrown);
  }

  void refused(Throwable refusal) {
    failure = Failure.of(name, refusal);
    refusals++;
  }

  boolean mayStemFromFinally() {
    return cleanUp == null || cleanUp;
  }

  History.Entry describe() {
    return new History.Entry(
        name,
        kind,
        state,
        attempts,
        Instant.ofEpochMilli(time),
        Optional.ofNullable(failure).map(Failure::describe));
  }

  static String label(Kind kind, String name) {
    return kind.name().toLowerCase(Locale.ROOT) + " '" + name + "'";
  }

  @Override
  public String toString() {
    return label(kind, name);
  }
}
