package io.supervised.job;

import io.supervised.NotExecutedException;
import io.supervised.spi.ChildActivation;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Logs the failures of one attempt, with the MDC and the trace of the submission. A queue logs each kind of failure once a
 * minute.
 *
 * @param job its name
 * @param context that of the submission
 */
record AttemptLog(ChildActivation worker, String job, List<String> context) {

  void failed(int attempt, int attempts, String reason, Throwable thrown) {
    throttled(
        "attempt",
        thrown,
        cause -> AttemptMessages.logAttemptFailed(job, attempt, attempts, reason, cause));
  }

  void failedForGood(String reason, Throwable thrown) {
    throttled("job", thrown, cause -> AttemptMessages.logFailed(job, reason, cause));
  }

  void observerFailed(String reason, Throwable thrown) {
    throttled("observer", thrown, cause -> AttemptMessages.logObserverFailed(job, reason, cause));
  }

  void postponed(String reason, Throwable thrown) {
    throttled("input", thrown, cause -> AttemptMessages.logPostponed(job, reason));
  }

  /** Not throttled, because each such attempt takes a permit, which limits their rate. */
  void ignoresInterrupt(Thread thread, Duration time) {
    Throwable stack = new Throwable("thread '" + thread.getName() + "' is executing here");
    stack.setStackTrace(thread.getStackTrace());
    inContext(() -> AttemptMessages.logInterruptIgnored(job, time, stack));
  }

  private void throttled(String event, Throwable thrown, Consumer<Throwable> log) {
    worker.logThrottled(
        "queue " + JobIds.queueOf(job),
        event,
        thrown,
        printable -> inContext(() -> log.accept(printable)));
  }

  private void inContext(Runnable log) {
    try {
      worker.runInContext(context, log);
    } catch (NotExecutedException propagator) {
      log.run(); // that may be the failure to report
    }
  }
}
