package io.supervised.engine.feature.watch;

import io.supervised.NoSuchChildException;
import io.supervised.engine.base.failure.FailureReason;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a method of a child. It passes through three steps in turn: it gets the value and the version of
 * the state from the {@link SharedReads}, signals its observer, and stays in the {@link SharedWaits} until that version
 * is outdated. Without demand, it waits only for the child's deletion. Thread-safe.
 */
final class Watch implements Flow.Subscription {

  private final Watches node;
  private final WatchedMethod method;
  private final Observer observer;
  private final Duration timeout;
  private final long began;

  /** Serializes the calls of the observer, which run outside this object's monitor. */
  private final Object signals = new Object();

  private volatile boolean ended;
  private long demand;
  private volatile StateVersion version = StateVersion.UNKNOWN;

  /** Whether there was no demand for the value of that version. */
  private boolean missed;

  private byte @Nullable [] last;
  private volatile @Nullable Throwable lastFailure;

  /**
   * Receives the signals of a watch, one at a time, on threads that may block.
   *
   * @param wantsRepetitions whether it also gets the value of a changed state if that has the previous encoding
   */
  record Observer(ValueListener values, Consumer<Throwable> errors, boolean wantsRepetitions) {}

  interface ValueListener {
    void onValue(Watch watch, @Nullable Object value);
  }

  Watch(WatchedMethod method, Duration timeout, Observer observer) {
    this.node = method.node();
    this.method = method;
    this.timeout = timeout;
    this.began = node.timerClock.getAsLong();
    this.observer = observer;
  }

  WatchedMethod method() {
    return method;
  }

  String child() {
    return method.child();
  }

  StateVersion version() {
    return version;
  }

  /** Whether its last read has failed, and will be repeated. */
  boolean isRetrying() {
    return lastFailure != null;
  }

  /** Gives a subscriber this subscription, before any other signal. */
  void announce(Flow.Subscriber<?> subscriber) {
    synchronized (signals) {
      subscriber.onSubscribe(this);
    }
  }

  /** Reads even without demand, so that the observer learns of a missing child. Throws as {@link Watches#add}. */
  void start() {
    node.add(this);
    if (ended) {
      node.remove(this);
      return;
    }
    node.reads.add(List.of(this));
    scheduleTimeout();
  }

  @Override
  public void request(long count) {
    if (count <= 0) {
      fail(
          WatchLog.LOG.notPositive("demand of a subscriber (rule 3.9 of Reactive Streams)", count));
      return;
    }
    synchronized (this) {
      boolean resumes = demand == 0 && node.waits.remove(this);
      demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
      if (resumes) {
        proceed();
      }
    }
  }

  private synchronized void proceed() {
    if (ended) {
      return;
    }
    if (missed && demand > 0) {
      node.reads.add(List.of(this));
    } else {
      node.waits.add(this, demand > 0 ? version : version.withAnyState());
    }
  }

  long nanosLeft() {
    return TimeUnit.NANOSECONDS.convert(timeout) - Math.max(0, node.timerClock.getAsLong() - began);
  }

  /** Called periodically. A task cannot be cancelled, so it is scheduled only shortly before it is due. */
  void scheduleTimeout() {
    long millis = TimeUnit.NANOSECONDS.toMillis(nanosLeft()) + 1;
    if (millis <= Watches.INTERVAL.toMillis()) {
      node.scheduler.after(Math.max(0, millis), this::failIfTimedOut);
    }
  }

  void failIfTimedOut() {
    if (nanosLeft() <= 0) {
      fail(FailureReason.AWAIT_TIMEOUT.attachTo(
          WatchLog.LOG.timedOut(child(), timeout, lastFailure)));
    }
  }

  /** The observer gets a copy of its own, which it may change. */
  void onRead(StateVersion read, byte[] encoded) {
    lastFailure = null;
    try {
      if (accept(read, encoded)) {
        Object value = method.decode(encoded);
        signal(() -> {
          if (!ended) {
            observer.values().onValue(this, value);
          }
        });
      }
      proceed();
    } catch (RuntimeException unreadable) {
      fail(unreadable);
    }
  }

  /** Returns whether the observer gets the value. One for which it has no demand is read again later. */
  private synchronized boolean accept(StateVersion read, byte[] encoded) {
    boolean changed = !read.equals(version) || missed;
    version = read;
    missed = demand == 0;
    if (missed || (Arrays.equals(last, encoded) && !(changed && observer.wantsRepetitions()))) {
      return false;
    }
    last = encoded;
    demand--;
    return true;
  }

  void onTransientFailure(Throwable failure) {
    lastFailure = failure;
  }

  void onFinalFailure(Throwable failure) {
    boolean hasExisted = !version.equals(StateVersion.UNKNOWN);
    fail(
        hasExisted && failure instanceof NoSuchChildException
            ? WatchLog.LOG.deleted(child())
            : failure);
  }

  boolean hasEnded() {
    return ended;
  }

  void fail(Throwable failure) {
    if (end()) {
      node.execute(() -> signal(() -> observer.errors().accept(failure)));
    }
  }

  private void signal(Runnable call) {
    try {
      synchronized (signals) {
        call.run();
      }
    } catch (RuntimeException | Error failed) {
      cancel();
      WatchLog.LOG.subscriberFailed(child(), failed);
    }
  }

  @Override
  public void cancel() {
    var _ = end();
  }

  private synchronized boolean end() {
    if (ended) {
      return false;
    }
    ended = true;
    node.remove(this);
    return true;
  }
}
