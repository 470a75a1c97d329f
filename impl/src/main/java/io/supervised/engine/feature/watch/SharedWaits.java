package io.supervised.engine.feature.watch;

import io.supervised.engine.call.frame.CallFrame.Interest;
import io.supervised.engine.core.member.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The watches of this node that wait for a change. All that know the same version of a child share one interest at its
 * holder. Thread-safe.
 */
final class SharedWaits {

  /** An interest is repeated at this interval, because a frame can be lost. */
  static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Watches node;
  private final Map<Known, Wait> byVersion = new HashMap<>();
  private final Map<Long, Wait> byId = new ConcurrentHashMap<>();
  private final Map<Watch, Wait> byWatch = new HashMap<>();
  private long lastId;

  private record Known(String child, StateVersion version) {}

  private static final class Wait {
    final long id;
    final Known known;
    final Set<Watch> watches = new HashSet<>();

    /** The node that has the interest, if any. */
    @Nullable
    NodeId holder;

    long askedAt;

    Wait(long id, Known known) {
      this.id = id;
      this.known = known;
    }
  }

  SharedWaits(Watches node) {
    this.node = node;
  }

  synchronized void add(Watch watch, StateVersion version) {
    Wait wait = byVersion.computeIfAbsent(
        new Known(watch.child(), version), known -> new Wait(++lastId, known));
    wait.watches.add(watch);
    byWatch.put(watch, wait);
    if (byId.put(wait.id, wait) == null) {
      ask(wait);
    }
  }

  /** Returns false if the watch was not waiting. */
  synchronized boolean remove(Watch watch) {
    Wait wait = byWatch.remove(watch);
    if (wait != null && wait.watches.remove(watch) && wait.watches.isEmpty()) {
      close(wait);
      var _ = node.send(wait.holder, new Interest(wait.id, watch.child(), ""));
    }
    return wait != null;
  }

  private void close(Wait wait) {
    byId.remove(wait.id);
    byVersion.remove(wait.known);
    wait.watches.forEach(byWatch::remove);
  }

  private void ask(Wait wait) {
    NodeId host = node.cluster.hostOf(wait.known.child());
    Interest interest =
        new Interest(wait.id, wait.known.child(), wait.known.version().text());
    wait.holder = node.send(host, interest) ? host : null;
    wait.askedAt = node.clock.getAsLong();
  }

  /** Returns the watches that have stopped waiting, and must read again. */
  synchronized Set<Watch> onNotice(long id, boolean changed) {
    Wait wait = byId.get(id);
    if (wait == null) {
      return Set.of();
    } else if (!changed) {
      wait.holder = null;
      return Set.of();
    }
    close(wait);
    return wait.watches;
  }

  /** Follows children to their new holders, and renews interests. */
  void check() {
    byId.values().forEach(this::check);
  }

  private synchronized void check(Wait wait) {
    if (byId.containsKey(wait.id)
        && (wait.holder == null
            || node.clock.getAsLong() - wait.askedAt >= RENEWAL_NANOS
            || !wait.holder.equals(node.cluster.hostOf(wait.known.child())))) {
      ask(wait);
    }
  }

  /** The id of the interest of a watch; 0 if it is not waiting. */
  synchronized long interestOf(Watch watch) {
    Wait wait = byWatch.get(watch);
    return wait == null ? 0 : wait.id;
  }
}
