package io.supervised.engine.call.watch;

import static java.util.Objects.requireNonNull;

import io.supervised.NoSuchChildException;
import io.supervised.engine.call.frame.CallFrame.Interest;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.watch.StateVersion;
import io.supervised.engine.child.watch.VersionedValue;
import io.supervised.engine.child.watch.WatchLog;
import io.supervised.engine.core.member.NodeId;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a method of a child. It alternates between two steps: it reads the value together with the version of the state, and it
 * waits for the holder's notice that this version is outdated. Without demand, it waits only for the child's deletion. Thread-safe.
 */
final class Watch implements Flow.Subscription {

  /** An interest is repeated at this interval, because a frame can be lost. */
  static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final Object NO_VALUE = new Object();

  private final Watches node;
  private final long id;
  private final String child;
  private final Function<String, CompletionStage<?>> reads;
  private final Observer observer;
  private final Duration timeout;
  private final long deadline;

  /** Serializes the calls of the observer, which run outside this object's monitor. */
  private final Object signals = new Object();

  private boolean reading = true; // until the start
  private volatile boolean ended;
  private long demand;
  private StateVersion version = StateVersion.UNKNOWN;
  private @Nullable Object last = NO_VALUE;
  private volatile @Nullable Throwable lastFailure;

  /** The node that has the interest, if any. */
  private @Nullable NodeId holder;

  private long askedAt;

  /** Receives the signals of a watch, one at a time, on threads that may block. */
  interface Observer {
    void onValue(Watch watch, @Nullable Object value);

    void onError(Throwable failure);
  }

  /** {@code reads} makes the call that reads the value, given the known version. Its stage completes on a thread that may block. */
  Watch(
      Watches node,
      String child,
      Function<String, CompletionStage<?>> reads,
      Duration timeout,
      Observer observer) {
    this.node = node;
    this.id = node.nextId();
    this.child = child;
    this.reads = reads;
    this.timeout = timeout;
    this.deadline =
        now() + TimeUnit.NANOSECONDS.convert(timeout); // may overflow, so only differences count
    this.observer = observer;
  }

  long id() {
    return id;
  }

  String child() {
    return child;
  }

  private long now() {
    return node.clock.getAsLong();
  }

  /** Begins to serve the demand; throws as {@link Watches#add}. */
  void start() {
    node.add(this);
    if (ended) {
      node.remove(this);
    }
    scheduleTimeout();
    proceed();
  }

  @Override
  public void request(long count) {
    if (count <= 0) {
      fail(
          WatchLog.LOG.notPositive("demand of a subscriber (rule 3.9 of Reactive Streams)", count));
      return;
    }
    synchronized (this) {
      boolean resumes = demand == 0 && !reading;
      demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
      if (resumes) {
        proceed();
      }
    }
  }

  private synchronized void proceed() {
    boolean hasRead = !version.equals(StateVersion.UNKNOWN);
    reading = !hasRead && demand > 0;
    if (reading) {
      node.callbacks.execute(this::read);
    } else if (hasRead && !ended) {
      NodeId host = node.cluster.hostOf(child);
      StateVersion known = demand > 0 ? version : version.withAnyState();
      holder = node.send(host, new Interest(id, child, known.text())) ? host : null;
      askedAt = now();
    }
  }

  void onNotice(boolean changed) {
    synchronized (this) {
      holder = null;
      if (reading || !changed) {
        return;
      }
      reading = true;
    }
    read();
  }

  /** Called periodically. */
  synchronized void check() {
    scheduleTimeout();
    if (!reading
        && (holder == null
            || now() - askedAt >= RENEWAL_NANOS
            || !holder.equals(node.cluster.hostOf(child)))) {
      proceed();
    }
  }

  /** A task cannot be cancelled, so it is scheduled only shortly before it is due. */
  private void scheduleTimeout() {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadline - now()) + 1;
    if (millis <= Watches.INTERVAL.toMillis()) {
      node.scheduler.after(
          Math.max(0, millis), () -> fail(WatchLog.LOG.timedOut(child, timeout, lastFailure)));
    }
  }

  private synchronized StateVersion version() {
    return version;
  }

  private void read() {
    if (ended) {
      return;
    }
    try {
      var unused = reads.apply(version().text()).whenComplete(this::onRead);
    } catch (RuntimeException refused) {
      onFailure(refused);
    }
  }

  private void onRead(@Nullable Object result, @Nullable Throwable failure) {
    if (failure != null) {
      onFailure(failure);
      return;
    }
    VersionedValue read = VersionedValue.ofReply(requireNonNull(result));
    lastFailure = null;
    Object value = read.value();
    if (accept(read.version(), value)) {
      signal(() -> {
        if (!ended) {
          observer.onValue(this, value);
        }
      });
    }
    proceed();
  }

  /** Returns whether the observer gets the value. One for which it has no demand is read again later. */
  private synchronized boolean accept(StateVersion readVersion, @Nullable Object value) {
    if (demand == 0) {
      return false;
    }
    version = readVersion;
    if (Objects.deepEquals(last, value)) {
      return false;
    }
    last = value;
    demand--;
    return true;
  }

  private void onFailure(Throwable failure) {
    if (DeliveryRules.isTransient(failure)) {
      lastFailure = failure;
      node.scheduler.on(node.callbacks).after(Watches.INTERVAL.toMillis(), this::read);
    } else if (failure instanceof NoSuchChildException && !version().equals(StateVersion.UNKNOWN)) {
      fail(WatchLog.LOG.deleted(child));
    } else {
      fail(failure);
    }
  }

  void fail(Throwable failure) {
    if (end()) {
      node.callbacks.execute(() -> signal(() -> observer.onError(failure)));
    }
  }

  private void signal(Runnable call) {
    try {
      synchronized (signals) {
        call.run();
      }
    } catch (RuntimeException | Error failed) {
      cancel();
      WatchLog.LOG.subscriberFailed(child, failed);
    }
  }

  @Override
  public void cancel() {
    var unused = end();
  }

  private synchronized boolean end() {
    if (ended) {
      return false;
    }
    ended = true;
    node.remove(this);
    var unused = node.send(holder, new Interest(id, child, ""));
    return true;
  }
}
