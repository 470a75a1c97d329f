package io.supervised.job;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.SerializationException;
import io.supervised.SupervisedException;
import io.supervised.job.Protocol.Assignment;
import io.supervised.job.Protocol.AttemptResult;
import io.supervised.job.Protocol.Permit;
import io.supervised.job.Protocol.Verdict;
import io.supervised.spi.Failures;
import io.supervised.spi.HandlerCall;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Uses one permit on its worker: claims the job, runs the handler, and reports the verdict to the job. Thread-safe. */
final class Attempt implements JobContext {

  /** Most attempts end sooner, and so save the calls of a watch. */
  private static final long WATCH_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** For which a handler may clean up after its interrupt without being reported. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration WATCH_TIMEOUT = Duration.ofDays(1);
  private static final Duration UNREADABLE_DELAY = Duration.ofSeconds(30);
  private static final long RETRY_MILLIS = 200;

  /** A job that stays unreachable must not keep its permit from the others. */
  private static final int CLAIM_TRIES = 3;

  /** A worker that stops has little time, and one without quorum cannot succeed. */
  private static final int LAST_TRIES = 2;

  /** What has become of the job. */
  enum Outcome {
    /** It no longer waits in its turn. */
    DONE,
    /** It may still wait there, because this worker stops. */
    RETURNED,
    /** It may still wait there, but should let other jobs go first. */
    UNREACHABLE
  }

  /** Why the worker has interrupted the handler. */
  private enum Interruption {
    TIMEOUT,
    ABANDONED
  }

  private final WorkerContext worker;
  private final QueueDefinition queue;
  private final Permit permit;
  private final JobValues values;
  private final Child<JobEntity> job;
  private volatile @Nullable Assignment assignment;
  private volatile @Nullable Integer percent;
  private volatile @Nullable Interruption interruption;

  /** Whether the handler has learned that its node stops, so that its result may be incomplete. */
  private volatile boolean toldToStop;

  /** Null unless the handler runs. */
  private @Nullable Thread thread;

  /** When the handler began, and later when it was interrupted. */
  private long since;

  /** Whether the handler has returned a result that cannot be stored, which a further attempt would not change. */
  private boolean unwritable;

  /** Completes when the job has no further use for this attempt. */
  private @Nullable CompletableFuture<?> watch;

  Attempt(WorkerContext worker, QueueDefinition queue, Permit permit) {
    this.worker = worker;
    this.queue = queue;
    this.permit = permit;
    this.values = JobValues.of(worker.supervisor(), queue.handler());
    this.job =
        worker.supervisor().entities(JobEntity.class).child(permit.candidate().job());
  }

  Permit permit() {
    return permit;
  }

  @Nullable
  Integer percent() {
    return percent;
  }

  Outcome run() {
    try {
      Assignment claimed = this.<@Nullable Assignment>repeating(
          CLAIM_TRIES,
          () -> job.proxy().claim(permit.fence(), worker.self().node().name()));
      if (claimed == null) {
        return Outcome.DONE;
      }
      assignment = claimed;
      Verdict verdict = judge(claimed);
      worker.local().count(queue.name(), verdict.result());
      var _ = repeating(Integer.MAX_VALUE, () -> {
        job.proxy().finish(permit.fence(), verdict);
        return verdict;
      });
      return verdict.result() == AttemptResult.STOPPED ? Outcome.RETURNED : Outcome.DONE;
    } catch (NoSuchChildException deleted) {
      return Outcome.DONE;
    } catch (RuntimeException failed) {
      boolean stops = !worker.self().isActive();
      AttemptMessages.logJobUnreachable(permit.candidate().job(), !stops, failed);
      return stops ? Outcome.RETURNED : Outcome.UNREACHABLE;
    }
  }

  /** Both calls to the job are idempotent. */
  private <V extends @Nullable Object> V repeating(int tries, Supplier<V> call) {
    for (int tried = 1; ; tried++) {
      try {
        return call.get();
      } catch (SupervisedException failed) {
        if (!values.failures().isTransient(failed)
            || tried >= (worker.self().isActive() ? tries : LAST_TRIES)) {
          throw failed;
        }
        pause();
      }
    }
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    } catch (InterruptedException stop) {
      // The worker stops, so only the last try follows, which the flag would refuse.
    }
  }

  private Verdict judge(Assignment claimed) {
    if (!worker.self().isActive()) {
      return verdict(AttemptResult.STOPPED, null, Duration.ZERO);
    }
    Object input;
    try {
      input = values.decodeInput(claimed.input());
    } catch (SerializationException otherRelease) {
      String reason = AttemptMessages.unreadableInput(otherRelease);
      log().postponed(reason, otherRelease);
      worker.local().postponed(queue.name(), worker.self().now());
      return verdict(AttemptResult.POSTPONED, reason, UNREADABLE_DELAY);
    }

    byte[] result = null;
    Throwable thrown = null;
    enterHandler();
    try {
      result = worker
          .activation()
          .runHandler(callOf(claimed), () -> Optional.ofNullable(invoke(input)))
          .orElse(null);
    } catch (Exception | Error failed) {
      thrown = failed;
    }
    Interruption cause = leaveHandler();

    if (cause == Interruption.ABANDONED) {
      return verdict(AttemptResult.ABANDONED, null, Duration.ZERO);
    } else if (cause == Interruption.TIMEOUT) {
      String reason = AttemptMessages.timedOut(requireNonNull(queue.timeout()));
      return failed(claimed, reason, thrown == null ? new TimeoutException() : thrown, false);
    } else if (toldToStop
        || worker.activation().isForkedWorkInterrupted()
        || (thrown != null && !worker.self().isActive())) {
      return verdict(AttemptResult.STOPPED, null, Duration.ZERO);
    } else if (thrown != null) {
      Optional<Throwable> permanent =
          Failures.withCauses(thrown).filter(JobFailure.class::isInstance).findFirst();
      String reason = AttemptMessages.describe(values.failures().forLog(permanent.orElse(thrown)));
      return failed(claimed, reason, thrown, permanent.isPresent() || unwritable);
    }
    return new Verdict(AttemptResult.SUCCEEDED, result, null, Duration.ZERO);
  }

  /** The span follows OpenTelemetry's conventions for messaging. */
  private HandlerCall callOf(Assignment claimed) {
    return new HandlerCall(
        worker.local().beanClassOf(queue),
        claimed.context(),
        "process " + queue.name(),
        Map.of(
            "messaging.system",
            "supervised",
            "messaging.operation.name",
            "process",
            "messaging.operation.type",
            "process",
            "messaging.destination.name",
            queue.name(),
            "messaging.message.id",
            id(),
            "supervised.job.attempt",
            Integer.toString(claimed.attempt())),
        this::hasEnded);
  }

  /** Encodes the result within the request, on which it may depend. */
  private byte @Nullable [] invoke(@Nullable Object input) throws Exception {
    Object result = worker.local().run(queue.handler(), input, this);
    try {
      return values.encode("result", result);
    } catch (SerializationException refused) {
      unwritable = true;
      throw refused;
    }
  }

  private AttemptLog log() {
    return new AttemptLog(
        worker.activation(),
        permit.candidate().job(),
        requireNonNull(assignment).context());
  }

  private Verdict failed(Assignment claimed, String reason, Throwable thrown, boolean permanent) {
    if (permanent || claimed.attempt() >= queue.maxAttempts()) {
      log().failedForGood(reason, thrown);
      return verdict(AttemptResult.FAILED, reason, Duration.ZERO);
    }
    log().failed(claimed.attempt(), queue.maxAttempts(), reason, thrown);
    return verdict(AttemptResult.RETRIED, reason, queue.backoffAfter(claimed.attempt()));
  }

  private static Verdict verdict(AttemptResult result, @Nullable String failure, Duration delay) {
    return new Verdict(
        result, null, failure == null ? null : AttemptMessages.shorten(failure), delay);
  }

  // ---- interruptions

  private synchronized void enterHandler() {
    thread = Thread.currentThread();
    since = System.nanoTime();
  }

  /** Clears the interrupt of the thread, which would refuse the verdict, and returns its reason. */
  private @Nullable Interruption leaveHandler() {
    CompletableFuture<?> unneeded;
    synchronized (this) {
      thread = null;
      unneeded = watch;
    }
    worker.local().overdue().remove(queue.name(), this);
    if (unneeded != null) {
      unneeded.cancel(false);
    }
    var _ = Thread.interrupted();
    return interruption;
  }

  /** Whether the result is discarded, so that the handler must commit nothing further. */
  private boolean hasEnded() {
    return interruption != null || toldToStop;
  }

  /** Enforces the time limit, watches the job of a longer attempt, and reports a handler that ignores its interrupt. */
  void tick() {
    Thread ignoring = keepTime();
    if (ignoring != null) {
      log().ignoresInterrupt(ignoring, PATIENCE);
    }
  }

  /** Returns the thread of the handler once, when it has become overdue. */
  private synchronized @Nullable Thread keepTime() {
    if (thread == null) {
      return null;
    }
    long elapsed = System.nanoTime() - since;
    Duration timeout = queue.timeout();
    if (interruption != null) {
      return elapsed >= PATIENCE.toNanos() && worker.local().overdue().add(queue.name(), this)
          ? thread
          : null;
    } else if (timeout != null && elapsed >= timeout.toNanos()) {
      interrupt(Interruption.TIMEOUT);
    } else if (elapsed >= WATCH_AFTER_NANOS && (watch == null || watch.isDone())) {
      watch = watchJob();
    }
    return null;
  }

  /** If the wait is refused, fails or times out, the next tick begins another. */
  private @Nullable CompletableFuture<?> watchJob() {
    try {
      CompletableFuture<Boolean> wait = job.await(
              entity -> entity.isRunning(permit.fence()), running -> !running, WATCH_TIMEOUT)
          .toCompletableFuture();
      var _ = wait.whenComplete((running, failed) -> {
        if (failed == null
            || Failures.withCauses(failed).anyMatch(NoSuchChildException.class::isInstance)) {
          interrupt(Interruption.ABANDONED);
        }
      });
      return wait;
    } catch (NotExecutedException refused) {
      return null;
    }
  }

  private synchronized void interrupt(Interruption reason) {
    if (thread != null && interruption == null) {
      interruption = reason;
      since = System.nanoTime();
      thread.interrupt();
    }
  }

  // ---- the handler's view

  @Override
  public String id() {
    return JobIds.idIn(permit.candidate().job());
  }

  @Override
  public String idempotencyKey() {
    return requireNonNull(assignment).idempotencyKey();
  }

  @Override
  public int attempt() {
    return requireNonNull(assignment).attempt();
  }

  @Override
  public long fence() {
    return permit.fence();
  }

  @Override
  public boolean isActive() {
    if (!worker.self().isActive()) {
      toldToStop = true;
    }
    return !hasEnded();
  }

  @Override
  public void progress(int reached) {
    if (reached < 0 || reached > 100) {
      throw AttemptMessages.invalidProgress(reached);
    }
    percent = reached;
  }
}
