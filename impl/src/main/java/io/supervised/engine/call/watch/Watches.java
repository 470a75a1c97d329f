package io.supervised.engine.call.watch;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Interest;
import io.supervised.engine.call.frame.CallFrame.Notice;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.location.LocalChildren;
import io.supervised.engine.child.watch.WatchLog;
import io.supervised.engine.core.member.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects the {@link Watch}es of this node to the {@link WatchedChildren} of all nodes. Thread-safe. */
public final class Watches {

  /** The interval at which {@link #check} is to be called. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  static final int MAX_WATCHES = 100_000;

  final ChildLocations cluster;
  final LongSupplier clock;
  final Scheduler scheduler;
  final Executor callbacks;
  private final BiPredicate<NodeId, CallFrame> peers;
  private final WatchedChildren watched;
  private final Map<Long, Watch> watches = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();
  private boolean closed;

  /** {@code peers} sends a frame to another node, and returns false if it was certainly not sent. */
  public Watches(
      ChildLocations cluster,
      LocalChildren children,
      LongSupplier clock,
      BiPredicate<NodeId, CallFrame> peers,
      Scheduler scheduler,
      Executor callbacks) {
    this.cluster = cluster;
    this.clock = clock;
    this.peers = peers;
    this.scheduler = scheduler;
    this.callbacks = callbacks;
    this.watched = new WatchedChildren(cluster, children, clock, callbacks, this::send);
  }

  long nextId() {
    return ids.incrementAndGet();
  }

  /** Throws if the node has too many watches, or is stopping. */
  synchronized void add(Watch watch) {
    if (closed) {
      throw WatchLog.LOG.stopping(watch.child());
    } else if (watches.size() >= MAX_WATCHES) {
      throw WatchLog.LOG.tooMany(watch.child(), MAX_WATCHES);
    }
    watches.put(watch.id(), watch);
  }

  void remove(Watch watch) {
    watches.remove(watch.id());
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
      Watch watch = watches.get(notice.watch());
      if (watch != null) {
        callbacks.execute(() -> watch.onNotice(notice.changed()));
      }
    }
  }

  /** Called after each write of a child's state or entry. Does not block. */
  public void onWritten(String child) {
    watched.onWritten(child);
  }

  /** Called when this node has opened the segment of some children. */
  public void onOpened(Predicate<String> children) {
    watched.compareAll(children);
  }

  /** Follows children to their new holders, and renews and expires interests. */
  public void check() {
    watches.values().forEach(Watch::check);
    watched.expire();
  }

  public void close() {
    synchronized (this) {
      closed = true;
    }
    watches.values().forEach(watch -> watch.fail(WatchLog.LOG.stopping(watch.child())));
  }
}
