package io.supervised.engine.call.location;

import io.supervised.engine.core.member.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The outboxes that could not deliver a call, in one line for each host. Most in a line wait for the same event, such as
 * the end of a failover. Each sweep therefore retries only a few, and each of them that succeeds gives further ones a
 * turn. Thread-safe; it calls no outbox.
 *
 * @param <O> the class of the outboxes
 */
public final class WaitingOutboxes<O> {

  /** A line up to this length is retried in each sweep. */
  private static final int SHORT_LINE = 32;

  /** Each outbox of a longer line has a turn within this many sweeps, because it may wait for an event of its own. */
  private static final int MAX_SWEEPS = 50;

  /** With this many further turns for each success, 10,000 outboxes need four sweeps. */
  private static final int TURNS_AFTER_SUCCESS = 4;

  private final Map<@Nullable NodeId, Line> lines = new HashMap<>();

  private final class Line {
    final Set<O> outboxes = new LinkedHashSet<>();
    int furtherTurns;
  }

  /**
   * Puts an outbox at the end of a line, and returns whether that line is short.
   *
   * @param host null if its child has none
   */
  public synchronized boolean add(@Nullable NodeId host, O outbox) {
    Set<O> line = lines.computeIfAbsent(host, first -> new Line()).outboxes;
    line.add(outbox);
    return line.size() <= SHORT_LINE;
  }

  public synchronized void remove(@Nullable NodeId host, O outbox) {
    Line line = lines.get(host);
    if (line != null) {
      line.outboxes.remove(outbox);
    }
  }

  /** Reports that an outbox has got further in the turn that it had in the line of that host. */
  public synchronized void onSuccess(@Nullable NodeId host) {
    Line line = lines.get(host);
    if (line != null) {
      line.furtherTurns += TURNS_AFTER_SUCCESS;
    }
  }

  /** Removes and returns all that wait for a host. */
  public synchronized List<O> takeAll(NodeId host) {
    Line line = lines.remove(host);
    return line == null ? List.of() : List.copyOf(line.outboxes);
  }

  /** Removes and returns those that have a turn in this sweep. */
  public synchronized List<O> takeDue() {
    List<O> due = new ArrayList<>();
    lines.values().removeIf(line -> line.outboxes.isEmpty());
    for (Line line : lines.values()) {
      int turns = Math.max(SHORT_LINE, line.outboxes.size() / MAX_SWEEPS) + line.furtherTurns;
      line.furtherTurns = 0;
      for (Iterator<O> first = line.outboxes.iterator(); turns > 0 && first.hasNext(); turns--) {
        due.add(first.next());
        first.remove();
      }
    }
    return due;
  }
}
