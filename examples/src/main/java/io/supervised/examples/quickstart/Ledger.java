package io.supervised.examples.quickstart;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the events of all nodes and returns them chronologically. Thread-safe. */
final class Ledger {

  private final List<Event> events = new ArrayList<>();

  synchronized void add(Event event) {
    events.add(event);
  }

  /** Records an action of the launcher at the current time. */
  long note(Event.Kind kind, String node) {
    long now = SharedClock.nanos();
    add(new Event(now, node, kind, node, null, null));
    return now;
  }

  /** Returns the time of the first event of a kind for a child or node. */
  long first(Event.Kind kind, String subject) {
    return events().stream()
        .filter(event -> event.kind() == kind && event.subject().equals(subject))
        .findFirst()
        .orElseThrow()
        .nanos();
  }

  List<Event> events() {
    return eventsSince(Long.MIN_VALUE);
  }

  synchronized List<Event> eventsSince(long nanos) {
    return events.stream()
        .filter(event -> event.nanos() >= nanos)
        .sorted(Comparator.comparingLong(Event::nanos))
        .toList();
  }

  /** Checks that no membership or lifecycle event occurred within the given time. */
  boolean quietFor(Duration time) {
    long since = SharedClock.nanos() - time.toNanos();
    return eventsSince(since).stream()
        .allMatch(event -> event.kind() == Event.Kind.SAVED || event.kind() == Event.Kind.TALLIED);
  }
}
