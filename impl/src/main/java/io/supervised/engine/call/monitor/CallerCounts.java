package io.supervised.engine.call.monitor;

import io.supervised.CallDeniedException;
import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.child.bean.ObservedInstance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts the outcomes that callers on this node see, except those of one-way calls. Thread-safe. */
public final class CallerCounts {

  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  private final LongAdder calls = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder unanswered = new LongAdder();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private Totals aMinuteAgo = new Totals(0, 0);

  /** A number of calls, and how many of them ended with an exception. */
  public record Totals(long calls, long failed) {}

  private record Sample(long time, Totals totals) {}

  public void recordOutcome(String child, @Nullable Throwable failure) {
    if (child.isEmpty() || Character.isISOControl(child.charAt(0))) {
      return; // a request between nodes, such as one for a report
    }
    calls.increment();
    if (failure instanceof ObservedInstance.Repetition) {
      return;
    }
    if (failure != null) {
      failed.increment();
    }
    if (failure instanceof OutcomeUnknownException
        || (failure instanceof NotExecutedException && !isAnswer(failure))) {
      unanswered.increment();
    }
  }

  /** A healthy cluster gives these refusals too. */
  private static boolean isAnswer(Throwable refusal) {
    return refusal instanceof NoSuchChildException
        || refusal instanceof CallDeniedException
        || refusal instanceof IdempotencyConflictException;
  }

  /** The number of calls so far that the cluster could not run, or whose outcome is unknown. */
  public long unanswered() {
    return unanswered.sum();
  }

  /** Advances the window of {@link #lastMinute}; to be called every few seconds with a monotonic time in nanoseconds. */
  public synchronized void sample(long now) {
    samples.addLast(new Sample(now, totals()));
    while (now - samples.getFirst().time() >= MINUTE) {
      aMinuteAgo = samples.removeFirst().totals();
    }
  }

  public synchronized Totals lastMinute() {
    Totals now = totals();
    return new Totals(now.calls() - aMinuteAgo.calls(), now.failed() - aMinuteAgo.failed());
  }

  private Totals totals() {
    long failures = failed.sum(); // first, so that it never exceeds the calls
    return new Totals(calls.sum(), failures);
  }
}
