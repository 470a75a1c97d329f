package io.supervised.engine.feature.watch;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Interest;
import io.supervised.engine.call.frame.CallFrame.Notice;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.feature.watch.WatchTraffic.Watcher;
import io.supervised.engine.node.WriteObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects the {@link Watch}es of this node to the {@link WatchedChildren} of all nodes. Thread-safe. */
public final class Watches implements WriteObserver {

  /** The interval at which {@link #check} is to be called. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  static final int MAX_WATCHES = 100_000;

  final ChildLocations cluster;
  final LongSupplier clock;

  /** The clock of timeouts, which a test can replace. */
  final LongSupplier timerClock;

  final Scheduler scheduler;
  final SharedReads reads = new SharedReads(this);
  final SharedWaits waits = new SharedWaits(this);
  final Executor callbacks;
  private final BiPredicate<NodeId, CallFrame> peers;
  private final WatchedChildren watched;
  private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
  private final AtomicLong submittedTasks = new AtomicLong();
  private final AtomicLong endedTasks = new AtomicLong();
  private boolean closed;

  /** {@code peers} sends a frame to another node, and returns false if it was certainly not sent. */
  public Watches(
      ChildLocations cluster,
      Function<String, CompletionStage<Optional<Predicate<StateVersion>>>> versions,
      LongSupplier clock,
      LongSupplier timerClock,
      BiPredicate<NodeId, CallFrame> peers,
      Scheduler scheduler,
      Executor callbacks) {
    this.cluster = cluster;
    this.clock = clock;
    this.timerClock = timerClock;
    this.peers = peers;
    this.scheduler = scheduler;
    this.callbacks = callbacks;
    this.watched = new WatchedChildren(this, versions);
  }

  /** Runs a task that may block. */
  void execute(Runnable task) {
    submittedTasks.incrementAndGet();
    callbacks.execute(() -> {
      try {
        task.run();
      } finally {
        endedTasks.incrementAndGet();
      }
    });
  }

  /** Throws if the node has too many watches, or is stopping. */
  synchronized void add(Watch watch) {
    if (closed) {
      throw WatchLog.LOG.stopping(watch.child());
    } else if (watches.size() >= MAX_WATCHES) {
      throw WatchLog.LOG.tooMany(watch.child(), MAX_WATCHES);
    }
    watches.add(watch);
  }

  void remove(Watch watch) {
    var _ = waits.remove(watch);
    reads.remove(watch);
    watches.remove(watch);
  }

  /** Returns false if the frame was certainly not sent. */
  boolean send(@Nullable NodeId to, CallFrame frame) {
    if (cluster.self().equals(to)) {
      receive(cluster.self(), frame);
      return true;
    }
    return to != null && peers.test(to, frame);
  }

  /** Does not block. */
  public void receive(NodeId from, CallFrame frame) {
    if (frame instanceof Interest interest) {
      watched.onInterest(from, interest);
    } else if (frame instanceof Notice notice) {
      execute(() -> reads.add(waits.onNotice(notice.watch(), notice.changed())));
    }
  }

  @Override
  public void onWritten(String child) {
    watched.onWritten(child);
  }

  @Override
  public void onOpened(Predicate<String> children) {
    watched.compareAll(children);
  }

  /** Follows children to their new holders, renews and expires interests, and schedules timeouts. */
  public void check() {
    watches.forEach(Watch::scheduleTimeout);
    waits.check();
    watched.expire();
  }

  /** Ends the waits whose timeout has expired after a step of a test's clock. */
  public void clockChanged() {
    watches.forEach(Watch::failIfTimedOut);
  }

  /**
   * For a test. Blocks. A watch that repeats a failed read or lacks quorum is left out, because only real time can help
   * it.
   */
  public WatchTraffic traffic() {
    long ended = endedTasks.get();
    Map<Watcher, String> open = new HashMap<>();
    for (Watch watch : watches) {
      if (!watch.isRetrying() && !cluster.hasLostQuorum()) {
        open.put(new Watcher(cluster.self(), waits.interestOf(watch)), watch.child());
      }
    }
    return new WatchTraffic(open, watched.current(), submittedTasks.get(), ended);
  }

  /** The time until the first timeout of each child's watches, for a test. */
  public Map<String, Duration> timeouts() {
    return watches.stream()
        .collect(Collectors.toMap(
            Watch::child,
            watch -> Duration.ofNanos(watch.nanosLeft()),
            BinaryOperator.minBy(Duration::compareTo)));
  }

  public void close() {
    synchronized (this) {
      closed = true;
    }
    watches.forEach(watch -> watch.fail(WatchLog.LOG.stopping(watch.child())));
  }
}
