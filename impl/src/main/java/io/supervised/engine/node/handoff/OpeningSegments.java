package io.supervised.engine.node.handoff;

import io.supervised.Token;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.core.message.Input.SegmentClosed;
import io.supervised.engine.core.message.Input.SegmentOpened;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.node.loop.EventLoop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells the core when a segment runs, and when it has closed. A segment counts as running once every child that its opening launched has
 * started or failed. Until then, the calls that moved with it wait. Thread-safe.
 */
public final class OpeningSegments {

  private final EventLoop loop;
  private final Supplier<Time> clock;
  private final Map<Integer, Long> openSince = new HashMap<>();
  private final Map<Integer, Set<LiveChild>> starting = new HashMap<>();
  private final Map<Integer, Token> opened = new HashMap<>();

  public OpeningSegments(EventLoop loop, Supplier<Time> clock) {
    this.loop = loop;
    this.clock = clock;
  }

  public synchronized void starting(LiveChild child) {
    starting.computeIfAbsent(child.plan().segment(), none -> new HashSet<>()).add(child);
  }

  /** A child has started, or failed to. */
  public synchronized void startFinished(LiveChild child) {
    int segment = child.plan().segment();
    Set<LiveChild> left = starting.get(segment);
    if (left != null && left.remove(child) && left.isEmpty()) {
      starting.remove(segment);
      notifyIfRunning(segment);
    }
  }

  public synchronized void opened(int segment, Token token) {
    openSince.put(segment, clock.get().mono());
    opened.put(segment, token);
    notifyIfRunning(segment);
  }

  public synchronized void closed(int segment, Token token) {
    opened.remove(segment);
    starting.remove(segment);
    Long since = openSince.remove(segment);
    loop.post(new SegmentClosed(segment, token, since == null ? 0 : clock.get().mono() - since));
  }

  private void notifyIfRunning(int segment) {
    Token token = opened.get(segment);
    if (token != null && !starting.containsKey(segment)) {
      opened.remove(segment);
      loop.post(new SegmentOpened(segment, token));
    }
  }
}
