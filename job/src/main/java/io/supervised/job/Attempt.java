package io.supervised.job;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.SupervisedException;
import io.supervised.job.core.Exchange.Event;
import io.supervised.job.core.Exchange.Notice;
import io.supervised.job.core.Failure;
import io.supervised.job.core.Reply.Grant;
import io.supervised.job.core.Value;
import io.supervised.job.owner.Micros;
import io.supervised.job.owner.Payload;
import io.supervised.job.owner.QueueRequests;
import io.supervised.spi.Failures;
import io.supervised.spi.HandlerCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Uses one permit on its worker: runs the handler, and returns the verdict. Thread-safe. */
final class Attempt implements JobContext {

  /** For which a handler may clean up after its interrupt without being reported. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration UNREADABLE_DELAY = Duration.ofSeconds(30);
  private static final long RETRY_MILLIS = 200;

  /** Why the worker has interrupted the handler. */
  private enum Interruption {
    TIMEOUT,
    ABANDONED
  }

  private final WorkerContext worker;
  private final QueueDefinition queue;
  private final JobValues values;
  private final QueueRequests owner;

  /** Passes a notice to the queue, and returns a latch that opens when the queue has committed it. */
  private final Function<Notice, CountDownLatch> tell;

  private final Grant grant;

  /** That of the submission. */
  private volatile List<String> context = List.of();

  private volatile @Nullable Integer percent;
  private volatile @Nullable Interruption interruption;

  /** Whether the handler has learned that its node stops, so that its result may be incomplete. */
  private volatile boolean toldToStop;

  /** Null unless the handler has postponed its job. */
  private volatile @Nullable Duration postponement;

  /** Null unless the handler runs. */
  private @Nullable Thread thread;

  /** When the handler began, and later when it was interrupted. */
  private long since;

  /** Whether the handler has returned a result that cannot be stored, which a further attempt would not change. */
  private boolean unwritable;

  /** Whether it holds the {@linkplain WorkerContext#trial trial} of its node. */
  private final AtomicBoolean onTrial = new AtomicBoolean();

  /** Null until it has told the queue that it has outlasted its probation. */
  private @Nullable CountDownLatch survival;

  Attempt(
      WorkerContext worker,
      QueueDefinition queue,
      JobValues values,
      QueueRequests owner,
      Function<Notice, CountDownLatch> tell,
      Grant grant) {
    this.worker = worker;
    this.queue = queue;
    this.values = values;
    this.owner = owner;
    this.tell = tell;
    this.grant = grant;
  }

  Grant grant() {
    return grant;
  }

  @Nullable
  Integer percent() {
    return percent;
  }

  /** Throws nothing. */
  Notice run() {
    try {
      if (!mayBegin() || (grant.probation() > 0 && !awaitTrial())) {
        return Notice.of(grant, Event.RETURNED);
      }
      Optional<Payload> input =
          repeating(() -> owner.pages().bytesOf(grant.input())).map(Payload::decode);
      if (input.isEmpty()) {
        return failed(Failure.of(AttemptMessages.inputLost()), new NoSuchElementException(), true);
      }
      context = input.get().context();
      return judge(input.get().value());
    } catch (InterruptedException stop) {
      return Notice.of(grant, Event.RETURNED);
    } catch (RuntimeException | Error failed) {
      boolean unexpected = mayBegin();
      AttemptMessages.logValueUnreachable(name(), unexpected, failed);
      return verdict(
          AttemptResult.STOPPED,
          unexpected ? Event.POSTPONED : Event.STOPPED,
          null,
          Duration.ofSeconds(1));
    }
  }

  private String name() {
    return JobIds.nameOf(queue.name(), grant.subject());
  }

  private boolean mayBegin() {
    return worker.self().isActive() && interruption == null;
  }

  /** The queue must know that a suspect has begun before it can kill the node. */
  private boolean awaitTrial() throws InterruptedException {
    while (mayBegin() && !onTrial.get()) {
      onTrial.set(worker.trial().tryAcquire(RETRY_MILLIS, TimeUnit.MILLISECONDS));
    }
    return mayBegin() && awaitWhileActive(tell.apply(Notice.of(grant, Event.BEGUN)));
  }

  private boolean awaitWhileActive(CountDownLatch confirmed) throws InterruptedException {
    while (!confirmed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
      if (!worker.self().isActive()) {
        return false;
      }
    }
    return true;
  }

  /** Lets the next suspect begin, once the queue has a notice after which this one is not blamed. */
  void endTrial(CountDownLatch confirmed) {
    try {
      if (onTrial.get() && awaitWhileActive(confirmed) && onTrial.getAndSet(false)) {
        worker.trial().release();
      }
    } catch (InterruptedException stop) {
      // The trial ends with the worker.
    }
  }

  /** The pages of large values outlast an outage. */
  private <V> V repeating(Supplier<V> call) throws InterruptedException {
    while (true) {
      try {
        return call.get();
      } catch (SupervisedException failed) {
        if (!values.failures().isTransient(failed) || !mayBegin()) {
          throw failed;
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
    }
  }

  private Notice judge(byte @Nullable [] encoded) throws InterruptedException {
    Object input;
    try {
      input = values.decodeInput(encoded);
    } catch (SerializationException otherRelease) {
      String reason = AttemptMessages.unreadableInput(otherRelease);
      log().postponed(reason, otherRelease);
      worker.local().postponed(queue.name(), worker.self()::now);
      return verdict(
          AttemptResult.POSTPONED,
          Event.POSTPONED,
          Failure.of(AttemptMessages.shorten(reason)),
          UNREADABLE_DELAY);
    }

    byte[] result = null;
    Throwable thrown = null;
    if (!enterHandler()) {
      return Notice.of(grant, Event.RETURNED);
    }
    try {
      result = worker
          .activation()
          .runHandler(call(), () -> Optional.ofNullable(invoke(input)))
          .orElse(null);
    } catch (Exception | Error failed) {
      thrown = failed;
    }
    Interruption cause = leaveHandler();
    Duration delay = postponement;

    if (cause == Interruption.ABANDONED) {
      return verdict(AttemptResult.ABANDONED, Event.STOPPED, null, Duration.ZERO);
    } else if (delay != null) {
      return verdict(AttemptResult.POSTPONED, Event.POSTPONED, null, delay);
    } else if (cause == Interruption.TIMEOUT) {
      String reason = AttemptMessages.timedOut(requireNonNull(queue.timeout()));
      String trace = thrown == null ? null : traces().traceOf(values.failures().forLog(thrown));
      return failed(
          new Failure(reason, Failure.of(reason).cause(), trace),
          thrown == null ? new TimeoutException() : thrown,
          false);
    } else if (toldToStop
        || worker.activation().isForkedWorkInterrupted()
        || (thrown != null && !worker.self().isActive())) {
      return verdict(AttemptResult.STOPPED, Event.STOPPED, null, Duration.ZERO);
    } else if (thrown != null) {
      Optional<Throwable> permanent =
          Failures.withCauses(thrown).filter(JobFailure.class::isInstance).findFirst();
      Throwable printable = values.failures().forLog(permanent.orElse(thrown));
      String reason = AttemptMessages.shorten(
          (observesFailure() ? "onFailure: " : "") + AttemptMessages.describe(printable));
      return failed(
          traces().describe(reason, printable), thrown, permanent.isPresent() || unwritable);
    } else if (observesFailure()) {
      return Notice.of(grant, Event.OBSERVED);
    }
    Value whole = result == null ? null : Value.inline(result);
    Value stored = whole == null ? null : repeating(() -> owner.store(whole));
    worker.local().count(queue.name(), AttemptResult.SUCCEEDED);
    return new Notice(grant.fence(), Event.SUCCEEDED, stored, null, 0);
  }

  /** Whether the job has failed for good, so that this attempt only tells the handler so. */
  private boolean observesFailure() {
    return grant.failure() != null;
  }

  private FailureTraces traces() {
    return FailureTraces.of(queue.handler());
  }

  /** The span follows OpenTelemetry's conventions for messaging. */
  private HandlerCall call() {
    return new HandlerCall(
        worker.local().beanClassOf(queue),
        context,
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
            Integer.toString(attempt())),
        this::hasEnded);
  }

  /** Encodes the result within the request, on which it may depend. */
  private byte @Nullable [] invoke(@Nullable Object input) throws Exception {
    Object result =
        worker.local().run(queue.handler(), this::announce, input, grant.failure(), this);
    try {
      return values.encode("result", result);
    } catch (SerializationException refused) {
      unwritable = true;
      throw refused;
    }
  }

  /** A client proxy creates its bean for {@code toString}. That can be slow, and must precede the start that a rate counts. */
  private void announce(Object bean) {
    if (grant.announced()) {
      var _ = bean.toString();
      var _ = tell.apply(Notice.of(grant, Event.BEGUN));
    }
  }

  private AttemptLog log() {
    return new AttemptLog(worker.activation(), name(), context);
  }

  private Notice failed(Failure failure, Throwable thrown, boolean permanent) {
    boolean last = permanent || isLastAttempt();
    if (observesFailure()) {
      log().observerFailed(failure.text(), thrown);
    } else if (last) {
      log().failedForGood(failure.text(), thrown);
    } else {
      log().failed(attempt(), queue.maxAttempts(), failure.text(), thrown);
    }
    return last
        ? verdict(
            AttemptResult.FAILED,
            permanent ? Event.REJECTED : Event.EXHAUSTED,
            failure,
            Duration.ZERO)
        : verdict(
            AttemptResult.RETRIED,
            Event.RETRIED,
            failure,
            values.failures().retryDelay(queue.backoff(), queue.maxBackoff(), attempt()));
  }

  private Notice verdict(
      AttemptResult result, Event event, @Nullable Failure failure, Duration delay) {
    if (!observesFailure()) {
      worker.local().count(queue.name(), result);
    }
    return new Notice(grant.fence(), event, null, failure, Micros.of(delay));
  }

  // ---- interruptions

  /** False if the job is cancelled. */
  private synchronized boolean enterHandler() {
    thread = interruption == null ? Thread.currentThread() : null;
    since = System.nanoTime();
    return thread != null;
  }

  /** Clears the interrupt of the thread, which runs further attempts, and returns its reason. */
  private @Nullable Interruption leaveHandler() {
    synchronized (this) {
      thread = null;
    }
    if (interruption != null) {
      worker.local().overdue().remove(queue.name(), this);
    }
    var _ = Thread.interrupted();
    return interruption;
  }

  /** Whether the result is discarded, so that the handler must commit nothing further. */
  private boolean hasEnded() {
    return interruption != null || toldToStop || postponement != null;
  }

  /** Enforces the time limit, ends a probation, and reports a handler that ignores its interrupt. */
  void tick() {
    Thread ignoring = keepTime();
    if (ignoring != null) {
      log().ignoresInterrupt(ignoring, PATIENCE);
    }
    if (survival == null && hasSurvived()) {
      survival = tell.apply(Notice.of(grant, Event.SURVIVED));
    } else if (survival != null && survival.getCount() == 0) {
      endTrial(survival);
    }
  }

  private synchronized boolean hasSurvived() {
    return onTrial.get()
        && thread != null
        && System.nanoTime() - since > TimeUnit.MICROSECONDS.toNanos(grant.probation());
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
    }
    return null;
  }

  /** The job is cancelled. */
  void abandon() {
    interrupt(Interruption.ABANDONED);
  }

  private synchronized void interrupt(Interruption reason) {
    if (interruption == null) {
      interruption = reason;
      since = System.nanoTime();
      Optional.ofNullable(thread).ifPresent(Thread::interrupt);
    }
  }

  // ---- the handler's view

  @Override
  public String id() {
    return grant.subject().label();
  }

  @Override
  public String idempotencyKey() {
    String adopted = grant.idempotencyKey();
    return adopted == null || observesFailure()
        ? Protocol.Placement.digestOf(
            grant.job() + (observesFailure() ? " failure " : " ") + name())
        : adopted;
  }

  @Override
  public int attempt() {
    return grant.attempt();
  }

  @Override
  public boolean isLastAttempt() {
    return attempt() >= queue.maxAttempts() && !observesFailure();
  }

  @Override
  public void postpone(Duration delay) {
    // After the end of the attempt, it would save a handler from its time limit.
    Postponement.begin(
        delay, checked -> postponement = interruption == null ? checked : postponement);
  }

  @Override
  public long fence() {
    return grant.fence();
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
    percent = checkedProgress(reached);
  }

  static int checkedProgress(int reached) {
    if (reached < 0 || reached > 100) {
      throw AttemptMessages.invalidProgress(reached);
    }
    return reached;
  }
}
