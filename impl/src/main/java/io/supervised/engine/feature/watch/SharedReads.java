package io.supervised.engine.feature.watch;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.ledger.DeliveryRules;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the reads of this node's watches. Equal watches share a call that has not begun yet, so none gets a value from
 * before its request. Thread-safe.
 */
final class SharedReads {

  /** Watches that differ, for example in their user, must leave room for the ordinary calls to their child. */
  static final int MAX_IN_FLIGHT_PER_CHILD = 16;

  private final Watches node;
  private final Map<String, Queue> byChild = new HashMap<>();

  private static final class Queue {
    final Map<Read, Set<Watch>> due = new LinkedHashMap<>();
    int inFlight;
  }

  /** The watches of a deleted child, of its successor and those that may create it get different replies. */
  private record Read(Object method, StateVersion incarnation) {
    Read(Watch watch) {
      this(watch.method().identity(), watch.version().withAnyState());
    }
  }

  SharedReads(Watches node) {
    this.node = node;
  }

  synchronized void add(Collection<Watch> watches) {
    for (Watch watch : watches) {
      if (!watch.hasEnded()) {
        Queue queue = byChild.computeIfAbsent(watch.child(), none -> new Queue());
        Set<Watch> equal = queue.due.computeIfAbsent(new Read(watch), none -> new HashSet<>());
        equal.add(watch);
        if (equal.size() == 1 && queue.inFlight < MAX_IN_FLIGHT_PER_CHILD) {
          queue.inFlight++;
          String child = watch.child();
          node.execute(() -> readNext(child));
        }
      }
    }
  }

  synchronized void remove(Watch watch) {
    Queue queue = byChild.get(watch.child());
    if (queue != null) {
      queue.due.computeIfPresent(
          new Read(watch), (read, equal) -> equal.remove(watch) && equal.isEmpty() ? null : equal);
    }
  }

  /** Empty if no read is due, which frees the caller's place. */
  private synchronized Set<Watch> takeNext(String child) {
    Queue queue = requireNonNull(byChild.get(child));
    if (!queue.due.isEmpty()) {
      return requireNonNull(queue.due.remove(queue.due.keySet().iterator().next()));
    } else if (--queue.inFlight == 0) {
      byChild.remove(child);
    }
    return Set.of();
  }

  private void readNext(String child) {
    Set<Watch> equal = takeNext(child);
    if (equal.isEmpty()) {
      return;
    }
    Watch any = equal.iterator().next();
    WatchedMethod method = any.method();
    try {
      var _ = method
          .reads()
          .apply(any.version().text())
          .whenComplete((reply, failure) -> onReply(method, equal, reply, failure));
    } catch (RuntimeException refused) {
      onReply(method, equal, null, refused);
    }
  }

  private void onReply(
      WatchedMethod method, Set<Watch> equal, @Nullable Object reply, @Nullable Throwable failure) {
    node.execute(() -> readNext(method.child()));
    if (failure == null) {
      distribute(method, equal, requireNonNull(reply));
    } else if (DeliveryRules.isTransient(failure)) {
      equal.forEach(watch -> watch.onTransientFailure(failure));
      node.scheduler.after(Watches.INTERVAL.toMillis(), () -> add(equal));
    } else {
      equal.forEach(watch -> watch.onFinalFailure(failure));
    }
  }

  /** Each watch gets a task of its own, because an observer may block. */
  private void distribute(WatchedMethod method, Set<Watch> equal, Object reply) {
    try {
      VersionedValue read = VersionedValue.ofReply(reply);
      byte[] encoded = method.encode(read.value());
      equal.forEach(watch -> node.execute(() -> watch.onRead(read.version(), encoded)));
    } catch (RuntimeException unsendable) {
      equal.forEach(watch -> watch.fail(unsendable));
    }
  }
}
