package io.supervised.engine.admin;

import io.supervised.engine.admin.RecentEvents.Occurrence;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reconstructs from the event history where a child was at a given time, and why it was not running. */
final class ChildHistory {

  /** The node events that affect the node's children. */
  private static final Set<String> CAUSES = Set.of(
      EventRecorder.STOOD_STILL,
      EventRecorder.QUORUM_LOST,
      EventRecorder.LEAVES,
      EventRecorder.NODE_DOWN);

  /** A failover may be recorded before the node event that caused it. */
  private static final Duration TOLD_LATE = Duration.ofSeconds(2);

  private final List<Occurrence> events;
  private final List<Change> changes = new ArrayList<>();
  private String node = ""; // runs the child; empty if none does
  private String left = ""; // the node that ran it last
  private Instant since = Instant.MIN; // when it started there
  private boolean frozen; // resumes with its paused node, unless a stop is recorded

  /** An event after which the child ran elsewhere or nowhere, or again on the same node. */
  private record Change(Occurrence event, String node, String left, Instant since) {}

  private ChildHistory(List<Occurrence> events) {
    this.events = events;
    events.forEach(this::follow);
  }

  private void follow(Occurrence event) {
    boolean here = event.node().equals(node);
    switch (event.what()) {
      case "started" -> become(event.node(), event);
      case "moved" -> {
        if (!here) {
          become(event.node(), event);
        }
      }
      case EventRecorder.WENT_ON -> {
        if (frozen && event.node().equals(left)) {
          become(left, event);
        }
      }
      case EventRecorder.STOOD_STILL,
          EventRecorder.QUORUM_LOST,
          EventRecorder.NODE_DOWN,
          "stopped",
          "crashed",
          "given up" -> {
        if (here) { // ignores late events of nodes that the child has left
          become("", event);
        }
        if (event.node().equals(left)) {
          frozen = here && event.what().equals(EventRecorder.STOOD_STILL);
        }
      }
      default -> {}
    }
  }

  private void become(String next, Occurrence event) {
    changes.add(new Change(event, next, left, since));
    node = next;
    if (!next.isEmpty()) {
      left = next;
      since = event.at();
      frozen = false;
    }
  }

  /**
   * Parses a time such as {@code 2026-12-21T03:12:00Z}, or {@code 03:12} for the latest occurrence of that time of day. Both are in UTC, in
   * which events are shown.
   *
   * @throws IllegalArgumentException if the text has neither form
   */
  static Instant moment(String text, Instant now) {
    try {
      if (text.contains("T")) {
        return Instant.parse(text);
      }
      ZonedDateTime today = now.atZone(ZoneOffset.UTC).with(LocalTime.parse(text));
      return (today.toInstant().isAfter(now) ? today.minusDays(1) : today).toInstant();
    } catch (DateTimeException malformed) {
      throw AdminLog.LOG.invalid(
          "at", text, "a time in UTC, such as 03:12, 03:12:30 or 2026-12-21T03:12:00Z");
    }
  }

  /**
   * Reports where the child was at the given time, and why.
   *
   * @param events of the child, and of nodes and the quorum, oldest first
   */
  static Map<String, Object> at(Instant moment, List<Occurrence> events) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("at", moment);
    new ChildHistory(events).tell(moment, told);
    return told;
  }

  private void tell(Instant moment, Map<String, Object> told) {
    List<Change> before =
        changes.stream().filter(change -> !change.event().at().isAfter(moment)).toList();
    if (before.isEmpty()) {
      told.put("because", unknown());
    } else {
      Change last = before.get(before.size() - 1);
      told.put("node", last.node().isEmpty() ? "none" : last.node());
      told.put("since", last.event().at());
      told.put("because", why(last));
    }
    if (before.size() < changes.size()) {
      Change next = changes.get(before.size());
      told.put("until", next.event().at());
      told.put("then", why(next));
    }
  }

  private String unknown() {
    return events.isEmpty()
        ? "no events are recorded for that time"
        : "no events are recorded for the child at that time; the oldest recorded event is from "
            + events.get(0).at() + ": " + text(events.get(0));
  }

  /** Describes the event, and the events of the child's previous node that explain it. */
  private String why(Change change) {
    Instant latest = change.event().at().plus(TOLD_LATE);
    return Stream.concat(
            Stream.of(change.event()),
            events.stream()
                .filter(event -> CAUSES.contains(event.what())
                    && event.node().equals(change.left())
                    && event.at().isAfter(change.since())
                    && !event.at().isAfter(latest)))
        .map(ChildHistory::text)
        .distinct()
        .collect(Collectors.joining("; "));
  }

  private static String text(Occurrence event) {
    return switch (event.what()) {
      case EventRecorder.NODE_DOWN -> "node " + event.node() + " " + event.detail();
      case EventRecorder.LEAVES, EventRecorder.STOOD_STILL ->
        "node " + event.node() + " " + event.what() + " " + event.detail();
      case EventRecorder.QUORUM_LOST ->
        "node " + event.node() + " lost the quorum: " + event.detail();
      default ->
        event.what() + " on " + event.node()
            + (event.detail().isEmpty() ? "" : ": " + event.detail());
    };
  }
}
