package io.supervised.engine.feature.watch;

import io.supervised.engine.base.thread.Timeouts;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.call.frame.CallFrame.Interest;
import io.supervised.engine.call.frame.CallFrame.Notice;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.feature.watch.WatchTraffic.Watcher;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Holds the interests of all nodes in this node's children, and answers each one once, when its version is outdated.
 * Thread-safe.
 */
final class WatchedChildren {

  /** Removes the interests of a node that has failed, or has turned to another holder. */
  private static final long EXPIRY_NANOS = 3 * SharedWaits.RENEWAL_NANOS;

  private final Watches node;
  private final Function<String, CompletionStage<Optional<Predicate<StateVersion>>>> versions;
  private final Map<String, Map<Watcher, Known>> interests = new ConcurrentHashMap<>();

  private record Known(StateVersion version, long renewed) {}

  WatchedChildren(
      Watches node, Function<String, CompletionStage<Optional<Predicate<StateVersion>>>> versions) {
    this.node = node;
    this.versions = versions;
  }

  /** A renewal needs no comparison, because every write since the first request has caused one. */
  void onInterest(NodeId from, Interest interest) {
    Watcher watcher = new Watcher(from, interest.watch());
    if (interest.known().isEmpty()) {
      remove(interest.child(), watcher, any -> true);
      return;
    }
    Known known = new Known(StateVersion.parse(interest.known()), node.clock.getAsLong());
    Known before;
    synchronized (this) {
      before =
          interests.computeIfAbsent(interest.child(), none -> new HashMap<>()).put(watcher, known);
    }
    if (before == null || !before.version().equals(known.version())) {
      node.callbacks.execute(() -> compare(interest.child(), Map.of(watcher, known)));
    }
  }

  /**
   * Called after each write of a child's state or entry. Does not block, and allocates nothing unless the child is
   * watched.
   */
  void onWritten(String child) {
    if (!interests.isEmpty() && interests.containsKey(child)) {
      node.callbacks.execute(() -> compare(child, interestsIn(child)));
    }
  }

  /** Compares the versions of children that another holder may have written. Does not block. */
  void compareAll(Predicate<String> names) {
    if (!interests.isEmpty()) {
      node.callbacks.execute(
          () -> interests.keySet().stream().filter(names).forEach(this::onWritten));
    }
  }

  private synchronized Map<Watcher, Known> interestsIn(String child) {
    return new HashMap<>(interests.getOrDefault(child, Map.of()));
  }

  private void compare(String child, Map<Watcher, Known> watchers) {
    var _ = versions.apply(child).thenAccept(found -> {
      // A read makes the watcher learn the location of a child that has moved.
      Optional<Predicate<StateVersion>> current = found.or(
          () -> node.cluster.remoteLocation(child).map(any -> StateVersion::matchesAbsence));
      watchers.forEach((watcher, known) -> {
        if (current.filter(valid -> valid.test(known.version())).isEmpty()
            && remove(child, watcher, latest -> latest.version().equals(known.version()))) {
          node.send(watcher.node(), new Notice(watcher.watch(), current.isPresent()));
        }
      });
    });
  }

  private synchronized boolean remove(String child, Watcher watcher, Predicate<Known> condition) {
    Map<Watcher, Known> watchers = interests.getOrDefault(child, Map.of());
    Known known = watchers.get(watcher);
    if (known == null || !condition.test(known)) {
      return false;
    }
    watchers.remove(watcher);
    if (watchers.isEmpty()) {
      interests.remove(child);
    }
    return true;
  }

  /** The interests whose version is still that of their child, for a test. Blocks. */
  Set<Watcher> current() {
    Set<Watcher> current = new HashSet<>();
    for (String child : interests.keySet()) {
      Waits.join(
              Timeouts.orElse(versions.apply(child).toCompletableFuture(), Optional.empty(), 1_000))
          .ifPresent(valid -> interestsIn(child).forEach((watcher, known) -> {
            if (valid.test(known.version())) {
              current.add(watcher);
            }
          }));
    }
    return current;
  }

  synchronized void expire() {
    long now = node.clock.getAsLong();
    interests.values().removeIf(watchers -> {
      watchers.values().removeIf(known -> now - known.renewed() > EXPIRY_NANOS);
      return watchers.isEmpty();
    });
  }
}
