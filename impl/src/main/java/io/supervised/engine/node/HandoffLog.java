package io.supervised.engine.node;

import io.supervised.engine.core.Holdings;
import io.supervised.engine.log.OperationLog;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Logs the children that move to or from this node: one line per change, after a quiet period. Thread-safe. */
final class HandoffLog implements AutoCloseable {

  static final long QUIET_MILLIS = 1_000;

  private final String node;
  private final Origins origins;
  private final BiConsumer<Long, Runnable> timer;
  private final Map<String, Integer> come = new TreeMap<>();
  private final Map<Integer, Integer> gone = new TreeMap<>();
  private final Map<Integer, String> reasons = new TreeMap<>();
  private boolean beganByLoss;
  private long changes;

  /** Describes the source and destination of a segment's children for the log. */
  interface Origins {

    /** The text after the number of children that are starting here. */
    String from(int segment);

    /** The reason why the children of a segment are stopping at this moment. */
    String whyGone();

    /** The text after the number of children that stopped here a while ago. */
    String to(int segment);
  }

  /** Creates a log without changes; {@code timer} runs a task after a number of milliseconds. */
  HandoffLog(String node, Origins origins, BiConsumer<Long, Runnable> timer) {
    this.node = node;
    this.origins = origins;
    this.timer = timer;
  }

  /** Records children that start here; {@code again} if they ran here before and were stopped only temporarily. */
  synchronized void come(int segment, int children, boolean again) {
    if (counts(segment, children)) {
      come.merge(again ? "that it had stopped" : origins.from(segment), children, Integer::sum);
      changed(false);
    }
  }

  /** Records children that are about to stop here. */
  synchronized void go(int segment, int children) {
    if (counts(segment, children)) {
      gone.put(segment, children);
      reasons.put(segment, origins.whyGone());
      changed(true);
    }
  }

  /** The node's local segment is never handed off. */
  private static boolean counts(int segment, int children) {
    return children > 0 && segment != Holdings.LOCAL;
  }

  private void changed(boolean byLoss) {
    changes++;
    if (changes == 1) {
      beganByLoss = byLoss;
      lookAfter(changes);
    }
  }

  private void lookAfter(long change) {
    timer.accept(QUIET_MILLIS, () -> look(change));
  }

  private synchronized void look(long change) {
    if (changes == change) {
      tell();
    } else if (changes > 0) {
      lookAfter(changes);
    }
  }

  private void tell() {
    if (beganByLoss) {
      tellOfGone();
    }
    if (!come.isEmpty()) {
      OperationLog.LOG.moreChildren(node, words(come));
    }
    if (!beganByLoss) {
      tellOfGone();
    }
    come.clear();
    gone.clear();
    reasons.clear();
    changes = 0;
  }

  private void tellOfGone() {
    Map<String, Integer> left = new TreeMap<>();
    gone.forEach((segment, children) ->
        left.merge(origins.to(segment) + reasons.get(segment), children, Integer::sum));
    if (!left.isEmpty()) {
      OperationLog.LOG.fewerChildren(node, words(left));
    }
  }

  private static String words(Map<String, Integer> parts) {
    return parts.entrySet().stream()
        .map(part -> part.getValue() + " " + part.getKey())
        .collect(Collectors.joining("; "));
  }

  /** Logs the remaining changes. */
  @Override
  public synchronized void close() {
    tell();
  }
}
