package io.supervised.job;

import io.supervised.job.core.Exchange.Event;
import io.supervised.job.core.Exchange.Notice;
import io.supervised.job.core.Exchange.Report;
import io.supervised.job.core.Reply;
import io.supervised.job.core.Reply.Grant;
import io.supervised.job.core.Traits;
import io.supervised.job.owner.QueueLink;
import io.supervised.job.owner.Reporter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of one queue on one worker, and reports them through the {@link QueueLink}. If the handler is faster than an
 * exchange, it asks for a reserve of jobs, which follow the running ones on their threads. Thread-safe.
 */
final class QueueRunner implements Reporter {

  /** A job is given back after this time in the reserve, so it delays an urgent one by no more. */
  private static final long RESERVE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A slower handler gets no reserve. */
  private static final long FAST_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final int MOST_AHEAD = 128;

  private record Reserved(Grant grant, long since) {}

  /** The latch opens once the queue has committed the notice. */
  private record Unconfirmed(Notice notice, CountDownLatch confirmed) {}

  private final WorkerContext worker;
  private final QueueDefinition definition;
  private final JobValues values;
  private final QueueGateway gateway;
  private final QueueLink link;
  private final boolean hasLabels;
  private final Traits traits;

  /** By their fences. */
  private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();

  // Guarded by this, which must not be held while the link is called.
  private final Deque<Reserved> reserve = new ArrayDeque<>();
  private final Deque<Unconfirmed> notices = new ArrayDeque<>();
  private int slots;
  private long received;

  /** The recent duration of an attempt. */
  private long usualNanos = FAST_NANOS;

  private boolean due = true;
  private boolean taking;

  /** Whether the grants of the report in flight must not begin. */
  private boolean recalled;

  QueueRunner(WorkerContext worker, QueueDefinition definition, QueueGateway gateway) {
    this.worker = worker;
    this.definition = definition;
    this.values = JobValues.of(worker.supervisor(), definition.handler());
    this.gateway = gateway;
    this.link = gateway.link();
    this.traits = definition.traits(worker.local().beanClassOf(definition));
    this.hasLabels = worker.activation().nodeLabels().containsAll(definition.labels());
  }

  private boolean takesJobs() {
    return hasLabels && isActive() && !worker.activation().isNodeDraining();
  }

  // ---- the link

  @Override
  public boolean isActive() {
    return worker.self().isActive();
  }

  @Override
  public boolean start(Runnable exchanges) {
    return isActive() && worker.activation().forkWithoutRequest(exchanges);
  }

  @Override
  public synchronized boolean hasNews() {
    return due || !notices.isEmpty();
  }

  @Override
  public synchronized boolean hasRoom() {
    return taking && attempts.size() < definition.limits().perNode();
  }

  @Override
  public synchronized Report report(long sequence, int size) {
    due = false;
    recalled = false;
    taking = takesJobs();
    slots = Math.min(slots, attempts.size());
    List<Notice> first = new ArrayList<>();
    int weight = 0;
    for (Iterator<Unconfirmed> rest = notices.iterator();
        rest.hasNext() && weight < size;
        weight += first.getLast().weight()) {
      first.add(rest.next().notice());
    }
    long ahead = usualNanos < FAST_NANOS
        ? Math.max(1, slots) * (RESERVE_NANOS / 3) / Math.max(1, usualNanos)
        : 0;
    return new Report(
        worker.self().node().name(),
        sequence,
        taking ? definition.limits() : null,
        traits,
        received,
        attempts.size(),
        (int) Math.min(ahead, MOST_AHEAD),
        first);
  }

  @Override
  public synchronized void queueIsAbsent() {
    confirm(notices.size());
  }

  private void confirm(int count) {
    for (int left = count; left > 0; left--) {
      notices.remove().confirmed().countDown();
    }
  }

  @Override
  public synchronized void answered(Reply.@Nullable Work work) {
    if (work == null) {
      due = true;
      return;
    }
    confirm(work.notices());
    due |= work.more();
    slots = work.slots();
    long now = System.nanoTime();
    for (Grant grant : work.grants()) {
      received = grant.fence();
      reserve.add(new Reserved(grant, now));
    }
    for (long fence : work.revoked()) {
      Optional.ofNullable(attempts.get(fence)).ifPresent(Attempt::abandon);
      recalled |= reserve.stream().anyMatch(each -> each.grant().fence() == fence);
    }
    if (recalled) {
      returnReserve();
    }
    while (attempts.size() < slots && !reserve.isEmpty()) {
      Attempt attempt = begin(reserve.remove().grant());
      if (!worker.activation().forkWithoutRequest(() -> runFrom(attempt))) {
        attempts.remove(attempt.fence());
        var _ = note(Notice.of(attempt.grant(), Event.RETURNED));
      }
    }
    if (attempts.isEmpty()) {
      returnReserve();
    } else {
      worker.alert().run();
    }
  }

  // ---- attempts

  private Attempt begin(Grant grant) {
    Attempt attempt = new Attempt(worker, definition, values, gateway.owner(), this::tell, grant);
    attempts.put(grant.fence(), attempt);
    return attempt;
  }

  private CountDownLatch note(Notice notice) {
    notices.add(new Unconfirmed(notice, new CountDownLatch(1)));
    return notices.getLast().confirmed();
  }

  private CountDownLatch tell(Notice notice) {
    CountDownLatch confirmed;
    synchronized (this) {
      confirmed = note(notice);
    }
    link.start();
    return confirmed;
  }

  private void returnReserve() {
    while (!reserve.isEmpty()) {
      var _ = note(Notice.of(reserve.remove().grant(), Event.RETURNED));
    }
  }

  /** The handler has become slow. */
  private void returnStaleReserve() {
    if (!reserve.isEmpty()
        && (System.nanoTime() - reserve.getFirst().since() > RESERVE_NANOS || !takesJobs())) {
      usualNanos = FAST_NANOS;
      returnReserve();
    }
  }

  private void runFrom(Attempt first) {
    for (Attempt attempt = first; attempt != null; ) {
      long begun = System.nanoTime();
      Notice verdict = attempt.run();
      Attempt ended = attempt;
      CountDownLatch confirmed;
      // A report must not count an attempt whose verdict it has, because no further report would
      // free its slot.
      synchronized (this) {
        attempts.remove(ended.fence());
        confirmed = note(verdict);
        usualNanos += (Math.min(System.nanoTime() - begun, 4 * FAST_NANOS) - usualNanos) / 16;
        returnStaleReserve();
        attempt = attempts.size() < slots && !reserve.isEmpty()
            ? begin(reserve.remove().grant())
            : null;
        if (attempts.isEmpty()) {
          returnReserve();
        }
      }
      if (isActive()) {
        link.start();
      } else {
        flush(confirmed);
        worker.alert().run(); // the stop waits for the loop
      }
      ended.endTrial(confirmed);
    }
  }

  /** A worker that stops can fork nothing, so it makes the exchange itself, for at most the deadline of a call. */
  private void flush(CountDownLatch confirmed) {
    link.startOrExchange(() -> confirmed.getCount() > 0);
    try {
      var _ = worker.supervisor().hasQuorum()
          && confirmed.await(
              worker.supervisor().libraryNode().callDeadline().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException stop) {
      // The queue takes the permit back without a verdict.
    }
  }

  /** Has a report sent. */
  void report() {
    synchronized (this) {
      due = true;
    }
    link.start();
  }

  /** Begins no job that the queue has granted so far. */
  void recall() {
    synchronized (this) {
      recalled = true;
      returnReserve();
    }
    report();
  }

  /** Returns whether any attempt runs. */
  boolean tick() {
    attempts.values().forEach(Attempt::tick);
    synchronized (this) {
      returnStaleReserve();
      due |= taking != takesJobs();
    }
    if (hasNews()) {
      link.start();
    }
    return !attempts.isEmpty();
  }

  /** Waits for the verdicts of the attempts that have ended before the worker began to stop. */
  void flush() {
    CountDownLatch last;
    synchronized (this) {
      last = notices.isEmpty() ? new CountDownLatch(0) : notices.getLast().confirmed();
    }
    flush(last);
  }

  @Nullable
  Integer progressOf(long fence) {
    Attempt attempt = attempts.get(fence);
    return attempt == null ? null : attempt.percent();
  }
}
