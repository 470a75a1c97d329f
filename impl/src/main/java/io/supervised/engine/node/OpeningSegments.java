package io.supervised.engine.node;

import io.supervised.Token;
import io.supervised.engine.child.activation.LiveChild;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Tracks the segments whose children are starting. A segment counts as running once every child that its opening launched has started or
 * failed. Until then, the calls that moved with it wait. Thread-safe.
 */
final class OpeningSegments {

  private final BiConsumer<Integer, Token> running;
  private final Map<Integer, Set<LiveChild>> starting = new HashMap<>();
  private final Map<Integer, Token> opened = new HashMap<>();

  /** Creates a tracker that notifies {@code running} of each segment that runs. The callback must not block. */
  OpeningSegments(BiConsumer<Integer, Token> running) {
    this.running = running;
  }

  synchronized void starting(LiveChild child) {
    starting.computeIfAbsent(child.plan().segment(), none -> new HashSet<>()).add(child);
  }

  /** A child has started, or failed to. */
  synchronized void startFinished(LiveChild child) {
    int segment = child.plan().segment();
    Set<LiveChild> left = starting.get(segment);
    if (left != null && left.remove(child) && left.isEmpty()) {
      starting.remove(segment);
      notifyIfRunning(segment);
    }
  }

  synchronized void opened(int segment, Token token) {
    opened.put(segment, token);
    notifyIfRunning(segment);
  }

  synchronized void closed(int segment) {
    opened.remove(segment);
    starting.remove(segment);
  }

  private void notifyIfRunning(int segment) {
    Token token = opened.get(segment);
    if (token != null && !starting.containsKey(segment)) {
      opened.remove(segment);
      running.accept(segment, token);
    }
  }
}
