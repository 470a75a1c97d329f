package io.supervised.job;

import io.supervised.NotExecutedException;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Subject;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a job. A handler sets its progress without any message, so this reads it at intervals, and at once when the
 * job ends. It holds a thread only while it reads or signals. Thread-safe.
 */
final class JobWatch implements Flow.Subscription {

  private static final long INTERVAL_MILLIS = 500;

  private final QueueReader queue;
  private final Subject job;
  private final Flow.Subscriber<? super JobInfo> subscriber;
  private final Executor threads;
  private final AtomicLong demand = new AtomicLong();

  /** The reads that are asked for. The thread that raises it from 0 has them made, so the signals never overlap. */
  private final AtomicInteger due = new AtomicInteger(1);

  /** Completes once the subscription has ended. */
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private volatile @Nullable Throwable failure;
  private volatile @Nullable JobInfo last;

  JobWatch(QueueReader queue, Subject job, Flow.Subscriber<? super JobInfo> subscriber) {
    this.queue = queue;
    this.job = job;
    this.subscriber = subscriber;
    this.threads = queue.supervisor().libraryNode().callbacks();
  }

  void start() {
    subscriber.onSubscribe(this);
    threads.execute(this::readWhileDue);
    CompletableFuture<Answer> end = queue.awaitEnd(job, WorkQueue.LONGEST_DELAY);
    var _ = end.whenComplete((_, failed) -> {
      if (failed != null) {
        failure = failed instanceof CompletionException ? failed.getCause() : failed;
      }
      readSoon();
    });
    var _ = ended.whenComplete((_, _) -> end.cancel(false));
    readPeriodically();
  }

  private void readPeriodically() {
    CompletableFuture.delayedExecutor(INTERVAL_MILLIS, TimeUnit.MILLISECONDS, threads)
        .execute(() -> {
          if (!ended.isDone()) {
            readSoon();
            readPeriodically();
          }
        });
  }

  private void readSoon() {
    if (due.getAndIncrement() == 0) {
      threads.execute(this::readWhileDue);
    }
  }

  private void readWhileDue() {
    try {
      for (int asked = due.get(); asked > 0 && !ended.isDone(); asked = due.addAndGet(-asked)) {
        read().filter(info -> !info.equals(last)).ifPresent(this::signal);
      }
    } catch (RuntimeException | Error ofSubscriber) {
      cancel();
      Messages.logSubscriberFailed(queue.describe(job), ofSubscriber);
    }
  }

  /** Empty without demand, during an outage, and after a failure. */
  private Optional<JobInfo> read() {
    Throwable failed = failure;
    try {
      queue.checkOpen();
    } catch (NotExecutedException stopped) { // a read would take that for an outage
      failed = stopped;
    }
    try {
      if (failed == null && demand.get() > 0) {
        return Optional.of(
            queue.infoOf(job).orElseThrow(() -> Messages.absent(queue.describe(job))));
      }
    } catch (RuntimeException unanswered) {
      failed = queue.supervisor().failures().isTransient(unanswered) ? null : unanswered;
    }
    if (failed != null && ended.complete(true)) {
      subscriber.onError(failed);
    }
    return Optional.empty();
  }

  private void signal(JobInfo info) {
    last = info;
    demand.decrementAndGet();
    subscriber.onNext(info);
    if (info.status().toCore().isFinal() && ended.complete(true)) {
      subscriber.onComplete();
    }
  }

  @Override
  public void request(long count) {
    if (count <= 0) {
      failure = Messages.invalidDemand(count);
    } else {
      demand.accumulateAndGet(
          count, (before, more) -> before + more < 0 ? Long.MAX_VALUE : before + more);
    }
    if (last == null || count <= 0) {
      readSoon();
    }
  }

  @Override
  public void cancel() {
    ended.complete(true);
  }
}
