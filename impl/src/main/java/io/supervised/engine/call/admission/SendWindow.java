package io.supervised.engine.call.admission;

import io.supervised.engine.base.limit.Threshold;
import io.supervised.engine.call.admission.Admission.Outgoing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Limits the calls that have been sent to one node, and keeps the others unsent. That node then works at its capacity
 * however great the load is, and a call that becomes too late has certainly not run.
 *
 * <p>The first limit is the number of calls that a node runs at once. While calls wait, each round of answers changes the
 * limit, by the latency of its fastest answer. If a long latency has followed the last change up or down, it comes from a
 * queue, and the limit shrinks. Otherwise it is that of the methods themselves, and the limit grows back. It always allows
 * more than the best recent throughput at the lowest latency. Thread-safe.
 */
final class SendWindow {

  private static final int FIRST_LIMIT = 1_000;
  private static final int MIN_LIMIT = 32;
  private static final double GROWTH = 1.5;
  private static final double SHRINKAGE = 0.5;

  // A round has at least this length, and this many answers to calls that were sent in it.
  private static final long MIN_ROUND = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int MIN_SAMPLES = 8;

  /** A latency that changes by less than this share is taken for constant. */
  private static final double NOISE = 1.0 / 8;

  /** A latency up to this share of the deadline is short. A node needs some queue, to write its changes in batches. */
  private static final double SHORT_SHARE = 0.1;

  /** A call that stays unsent for this share of its time shows a queue that outlasts the warm-up of a JVM. */
  private static final double LONG_QUEUE_SHARE = 0.2;

  /** A method with up to this many calls in flight adds little to the queue, so it does not wait for slow methods. */
  private static final int FEW_CALLS = 8;

  private final Set<Place> waiting = new LinkedHashSet<>();
  private final Map<String, Receiver> byChild = new HashMap<>();
  private final List<Receiver> answeredSinceRelease = new ArrayList<>();
  private final Map<Long, Integer> byMethod = new HashMap<>();
  private int sent;
  private long lastProgress;
  private long strainedUntil;

  // the limit
  private final int firstLimit = Threshold.SENT_CALLS.or(FIRST_LIMIT);
  private int limit = firstLimit;
  private boolean hasShrunk;
  private long neededUntil;

  // the open round
  private long roundStart;
  private int answers;
  private int samples;
  private long fastest = Long.MAX_VALUE;
  private long slowest;

  // the closed rounds
  private boolean isMeasured;
  private long latency;
  private long latencyBefore;
  private long lowestLatency = Long.MAX_VALUE;
  private long longestLatency;
  private double bestRate; // per nanosecond; it halves within a deadline

  /** A call from its admission to its end. */
  static final class Place {
    private final Outgoing call;
    private final Receiver receiver;
    private boolean counted;
    private long sentAt;

    private Place(Outgoing call, Receiver receiver) {
      this.call = call;
      this.receiver = receiver;
    }
  }

  /** The calls to one child. */
  private static final class Receiver {
    final Deque<Place> waiting = new ArrayDeque<>(0);
    int calls;
    int sent;
    int answersSinceRelease;
  }

  SendWindow(long now) {
    roundStart = now;
    neededUntil = now;
    lastProgress = now;
    strainedUntil = now - Overload.LONG_AGO;
  }

  /** Adds a call, and {@linkplain Outgoing#allowSending allows it to be sent} unless it must wait. */
  synchronized Place enter(Outgoing call, long now) {
    Receiver receiver = byChild.computeIfAbsent(call.child(), first -> new Receiver());
    Place place = new Place(call, receiver);
    boolean hasFairPart = ++receiver.calls <= fairPart();
    boolean ofRareMethod =
        byMethod.merge(call.methodKey(), 1, Integer::sum) <= Math.min(FEW_CALLS, firstLimit);
    if (hasFairPart || ofRareMethod || (waiting.isEmpty() && sent < limit)) {
      send(place, now);
    } else {
      waiting.add(place);
      receiver.waiting.add(place);
      neededUntil = Overload.endAfter(now, call.timeoutNanos());
    }
    return place;
  }

  /** Each child may have so many sent calls, so that it does not stay idle because others have long queues. */
  private int fairPart() {
    return limit / Math.max(1, byChild.size());
  }

  private void send(Place place, long now) {
    place.receiver.sent++;
    place.counted = true;
    place.sentAt = now;
    sent++;
    place.call.allowSending();
  }

  /** Takes the waiting calls that may be sent now, and those that have too little time left. */
  synchronized void release(List<Outgoing> allowed, List<Outgoing> late, long now) {
    if (!waiting.isEmpty() && now - lastProgress > 2 * (longestLatency + MIN_ROUND)) {
      // Long calls have taken all places, and may even be waiting for the unsent ones.
      setLimit(Math.max(limit, 2 * sent));
      lastProgress = now;
    }
    if (hasLongQueue(now)) {
      strainedUntil = Overload.endAfter(now, oldest().call.timeoutNanos());
    }
    for (Receiver receiver : answeredSinceRelease) {
      // A fast child needs enough calls to be busy until the next release.
      int part = Math.max(fairPart(), 2 * (receiver.answersSinceRelease - 1));
      receiver.answersSinceRelease = 0;
      while (!receiver.waiting.isEmpty() && receiver.sent < part) {
        release(receiver.waiting.element(), allowed, late, now);
      }
    }
    answeredSinceRelease.clear();
    while (!waiting.isEmpty()
        && (sent < limit || oldest().call.isSent() || isLate(oldest(), now))) {
      release(oldest(), allowed, late, now);
    }
  }

  private void release(Place place, List<Outgoing> allowed, List<Outgoing> late, long now) {
    stopWaiting(place);
    Outgoing call = place.call;
    if (call.isSent()) {
      return; // a later call to its child has taken it along
    } else if (isLate(place, now)) {
      strainedUntil = Overload.endAfter(now, call.timeoutNanos());
      late.add(call);
    } else {
      send(place, now);
      allowed.add(call);
    }
  }

  private Place oldest() {
    return waiting.iterator().next();
  }

  private void stopWaiting(Place place) {
    if (waiting.remove(place)) {
      place.receiver.waiting.remove(place);
    }
  }

  private boolean isLate(Place place, long now) {
    return place.call.deadline() - now < timeNeeded(place.call.timeoutNanos(), now);
  }

  /** A burst may use all its time. Once calls are late anyway, only those are sent that have a margin. */
  private long timeNeeded(long timeout, long now) {
    long withMargin = longestLatency + (long) (timeout * ServiceTimes.MARGIN_SHARE);
    return strainedUntil - now > 0
        ? Math.max(latency, Math.min(withMargin, timeout / 2))
        : Math.min(latency, latencyBefore); // a pause raises only one of them
  }

  /** To be called once for each place. */
  synchronized void leave(Place place, long now) {
    Outgoing call = place.call;
    Receiver receiver = place.receiver;
    if (--receiver.calls == 0) {
      byChild.remove(call.child());
    }
    byMethod.computeIfPresent(call.methodKey(), (same, count) -> count == 1 ? null : count - 1);
    if (!place.counted) {
      stopWaiting(place);
      return;
    }
    sent--;
    receiver.sent--;
    if (!receiver.waiting.isEmpty() && receiver.answersSinceRelease++ == 0) {
      answeredSinceRelease.add(receiver);
    }
    if (now - call.deadline() >= 0) {
      strainedUntil = Overload.endAfter(now, call.timeoutNanos());
    }
    if (!call.isUnanswered()) {
      measure(place, now);
    }
  }

  private void measure(Place answered, long now) {
    answers++;
    lastProgress = now;
    slowest = Math.max(slowest, now - answered.sentAt);
    // Only a call that was sent under the present limit shows its effect.
    if (answered.sentAt - roundStart >= 0) {
      fastest = Math.min(fastest, now - answered.sentAt);
      if (++samples >= MIN_SAMPLES && now - roundStart >= MIN_ROUND) {
        closeRound(answered.call.timeoutNanos(), now);
      }
    }
  }

  private void closeRound(long timeout, long now) {
    double length = (double) (now - roundStart);
    bestRate = Math.max(answers / length, bestRate * Math.pow(0.5, length / timeout));
    lowestLatency = Math.min(lowestLatency, fastest);
    if (!waiting.isEmpty()) {
      neededUntil = Overload.endAfter(now, timeout);
    }
    if (now - neededUntil >= 0) {
      limit = Math.max(limit, firstLimit);
      hasShrunk = false;
    } else if (isMeasured) {
      adjustLimit(timeout);
    }
    isMeasured = true;
    latencyBefore = latency;
    latency = fastest;
    longestLatency = slowest;
    roundStart = now;
    answers = 0;
    samples = 0;
    fastest = Long.MAX_VALUE;
    slowest = 0;
  }

  /** By Little's law, a throughput needs as many calls in flight as it has within one latency. */
  private void adjustLimit(long timeout) {
    double shortLatency = timeout * SHORT_SHARE;
    boolean follows = hasShrunk ? fastest < latency * (1 - NOISE) : fastest > latency * (1 + NOISE);
    double next = follows && fastest > shortLatency && byChild.size() >= Overload.MANY_CHILDREN
        ? limit * SHRINKAGE
        : Math.max(limit, bestRate * fastest) * GROWTH;
    double most = Math.max(firstLimit, bestRate * shortLatency);
    setLimit(Math.max(Math.min(next, most), bestRate * lowestLatency * GROWTH));
  }

  private void setLimit(double next) {
    hasShrunk = next < limit;
    limit = Math.max(Math.min(MIN_LIMIT, firstLimit), (int) next);
  }

  /** Whether calls stay unsent for long, and are more than the best recent throughput serves within a deadline. */
  synchronized boolean hasLongQueue(long now) {
    if (waiting.isEmpty()) {
      return false;
    }
    Outgoing oldest = oldest().call;
    long timeout = oldest.timeoutNanos();
    return latencyBefore > 0 // the first round begins before the first answer
        && oldest.deadline() - now < timeout * (1 - LONG_QUEUE_SHARE)
        && waiting.size() > bestRate * timeout;
  }

  synchronized boolean isIdle() {
    return byChild.isEmpty();
  }
}
