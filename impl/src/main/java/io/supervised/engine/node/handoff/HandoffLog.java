package io.supervised.engine.node.handoff;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.segment.OperationLog;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Logs the children that move to or from this node: one line per change, after a quiet period. Thread-safe. */
public final class HandoffLog implements AutoCloseable {

  static final long QUIET_MILLIS = 1_000;

  private final String node;
  private final Descriptions descriptions;
  private final Scheduler timer;
  private final Map<String, Integer> arrivals = new TreeMap<>();
  private final Map<Integer, Integer> departures = new TreeMap<>();
  private final Map<Integer, String> reasons = new TreeMap<>();
  private boolean departureFirst;
  private long changes;

  /** Describes the source and destination of a segment's children for the log. */
  public interface Descriptions {

    /** The text after the number of children that are starting here. */
    String from(int segment);

    /** The reason why the children of a segment are stopping at this moment. */
    String departureReason();

    /** The text after the number of children that stopped here a while ago. */
    String to(int segment);
  }

  /** Creates a log without changes; {@code timer} runs a task after a number of milliseconds. */
  public HandoffLog(String node, Descriptions descriptions, Scheduler timer) {
    this.node = node;
    this.descriptions = descriptions;
    this.timer = timer;
  }

  /** Records children that start here; {@code again} if they ran here before and were stopped only temporarily. */
  public synchronized void arrived(int segment, int children, boolean again) {
    if (isHandoff(segment, children)) {
      arrivals.merge(
          again ? "that it had stopped" : descriptions.from(segment), children, Integer::sum);
      changed(false);
    }
  }

  /** Records children that are about to stop here. */
  public synchronized void departing(int segment, int children) {
    if (isHandoff(segment, children)) {
      departures.put(segment, children);
      reasons.put(segment, descriptions.departureReason());
      changed(true);
    }
  }

  /** The node's local segment is never handed off. */
  private static boolean isHandoff(int segment, int children) {
    return children > 0 && segment != HeldSegments.LOCAL;
  }

  private void changed(boolean departure) {
    changes++;
    if (changes == 1) {
      departureFirst = departure;
      scheduleFlush(changes);
    }
  }

  private void scheduleFlush(long change) {
    timer.after(QUIET_MILLIS, () -> flushIfQuiet(change));
  }

  private synchronized void flushIfQuiet(long change) {
    if (changes == change) {
      flush();
    } else if (changes > 0) {
      scheduleFlush(changes);
    }
  }

  private void flush() {
    if (departureFirst) {
      logDepartures();
    }
    if (!arrivals.isEmpty()) {
      OperationLog.LOG.moreChildren(node, format(arrivals));
    }
    if (!departureFirst) {
      logDepartures();
    }
    arrivals.clear();
    departures.clear();
    reasons.clear();
    changes = 0;
  }

  private void logDepartures() {
    Map<String, Integer> left = new TreeMap<>();
    departures.forEach((segment, children) ->
        left.merge(descriptions.to(segment) + reasons.get(segment), children, Integer::sum));
    if (!left.isEmpty()) {
      OperationLog.LOG.fewerChildren(node, format(left));
    }
  }

  private static String format(Map<String, Integer> parts) {
    return parts.entrySet().stream()
        .map(part -> part.getValue() + " " + part.getKey())
        .collect(Collectors.joining("; "));
  }

  /** Logs the remaining changes. */
  @Override
  public synchronized void close() {
    flush();
  }
}
