package io.supervised.engine.admin;

import io.supervised.ClusterNode;
import io.supervised.engine.node.event.EventHistory;
import io.supervised.event.ChildEvent;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The recent events of the whole cluster as this node received them, including those of departed nodes. Events learned from other nodes are
 * kept separately, for queries about the past. Thread-safe.
 */
public final class RecentEvents implements EventHistory {

  /** A few megabytes at most, and hours of history in a typical cluster. */
  static final int MAX_EVENTS = 10_000;

  /** Small, because these events are sent to other nodes. */
  private static final int MAX_LOCAL_EVENTS = 1_000;

  private static final String ACTION = "operator";

  private static final int DUPLICATE_WINDOW_SECONDS = 10;

  private static final Duration MAX_START_AGE = Duration.ofHours(1);

  private final Clock clock;
  private final Deque<RecordedEvent> events = new ArrayDeque<>();
  private final Deque<RecordedEvent> local = new ArrayDeque<>(); // may overlap with events
  private List<RecordedEvent> learned = List.of(); // oldest first; may overlap with events
  private long last;

  /** Creates an empty history. */
  public RecentEvents(Clock clock) {
    this.clock = clock;
  }

  /**
   * A recorded event.
   *
   * @param number from 1, without gaps; 0 if it was learned from another node or recorded as local
   * @param at the wall-clock time at which it happened, or else at which the reporting node was notified
   * @param kind the kind of event, as text
   * @param subjectId the node incarnation or the activation token that it concerns; equal on all nodes for the same event
   */
  record RecordedEvent(
      long number,
      Instant at,
      String kind,
      Optional<String> child,
      String node,
      String detail,
      Object subjectId) {

    RecordedEvent withTime(Instant time) {
      return new RecordedEvent(number, time, kind, child, node, detail, subjectId);
    }

    /** Whether a busy cluster records such events all the time. */
    boolean isRoutine(Predicate<String> isInternal) {
      return kind.equals("started")
          || detail.equals(EventRecorder.PASSIVATED)
          || (kind.equals("stopped") && child.filter(isInternal).isPresent());
    }

    /** Whether only the affected node can report this event. */
    private boolean isOwn() {
      return EventRecorder.OWN.contains(kind);
    }

    /**
     * Identifies the event on all nodes. Node events include the time, because an incarnation may disappear and return, though not
     * immediately.
     */
    private List<Object> identity() {
      long time = isOwn() ? at.toEpochMilli() : at.getEpochSecond() / DUPLICATE_WINDOW_SECONDS;
      return List.of(kind, node, child, subjectId.toString(), child.isPresent() ? 0L : time);
    }
  }

  /** The current time of the clock that stamps events, in whole milliseconds. */
  Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  void add(String kind, ClusterNode node, String detail) {
    add(kind, node, detail, Duration.ZERO);
  }

  /** Records a node event that happened the given duration ago. */
  void add(String kind, ClusterNode node, String detail, Duration ago) {
    Instant at = now().minusMillis(ago.toMillis());
    add(at, kind, Optional.empty(), node.name(), detail, node.incarnation());
  }

  /** Records what an operator has done through a node. The child is empty unless that concerns one. */
  public void acted(UUID id, String via, String child, String action) {
    add(now(), ACTION, Optional.of(child).filter(name -> !name.isEmpty()), via, action, id);
  }

  /** Records a start with the time that the child's node reports, unless that clock is so far off that it would disorder the history. */
  void started(ChildEvent child, Instant since) {
    Instant now = now();
    boolean plausible = since.isBefore(now) && since.isAfter(now.minus(MAX_START_AGE));
    add(plausible ? since.truncatedTo(ChronoUnit.MILLIS) : now, "started", child, "");
  }

  void add(String kind, ChildEvent child, String detail) {
    add(now(), kind, child, detail);
  }

  private void add(Instant at, String kind, ChildEvent child, String detail) {
    add(at, kind, Optional.of(child.name()), child.node().name(), detail, child.token());
  }

  /** Records an event of a local child. Other nodes may never receive it, because writes during a network partition can be lost. */
  synchronized void addLocal(String kind, ChildEvent child, String detail) {
    addLocal(new RecordedEvent(
        0, now(), kind, Optional.of(child.name()), child.node().name(), detail, child.token()));
  }

  /** Records the first failure of a method in each hour, so that a frequent timer does not displace the rest of the history. */
  synchronized void runFailed(ClusterNode node, String child, String method, String cause) {
    String run = method + " " + now().truncatedTo(ChronoUnit.HOURS);
    Optional<String> name = Optional.of(child);
    if (local.stream()
        .noneMatch(known -> known.child().equals(name) && run.equals(known.subjectId()))) {
      addLocal(
          new RecordedEvent(0, now(), "run failed", name, node.name(), method + ": " + cause, run));
    }
  }

  private void addLocal(RecordedEvent event) {
    if (local.size() == MAX_LOCAL_EVENTS) {
      local.removeFirst();
    }
    local.addLast(event);
  }

  private synchronized void add(
      Instant at,
      String kind,
      Optional<String> child,
      String node,
      String detail,
      Object subjectId) {
    if (events.size() == MAX_EVENTS) {
      events.removeFirst();
    }
    last++;
    events.addLast(new RecordedEvent(last, at, kind, child, node, detail, subjectId));
  }

  /** The events that follow a number, oldest first, so that a reader can continue from the last one. */
  synchronized List<RecordedEvent> after(long number, int limit) {
    return events.stream().filter(event -> event.number() > number).limit(limit).toList();
  }

  /** The newest events, oldest first. */
  synchronized List<RecordedEvent> latest(int limit) {
    return after(last - limit, limit);
  }

  /** As {@link #latest}, without starts and passivations, and without the stops of the internal entities of libraries. */
  synchronized List<RecordedEvent> latestNotable(int limit, Predicate<String> isInternal) {
    return newest(events.stream().filter(event -> !event.isRoutine(isInternal)).toList(), limit);
  }

  /** Returns the events of a child together with those of nodes and the quorum: the newest up to the limit, oldest first. */
  synchronized List<RecordedEvent> about(String child, int limit) {
    return newest(
        CausalOrder.of(deduplicate(known()
            .filter(
                event -> event.child().map(child::equals).orElse(!event.kind().equals(ACTION))))),
        limit);
  }

  private Stream<RecordedEvent> known() {
    return Stream.of(events, local, learned).flatMap(Collection::stream);
  }

  /** Removes duplicates, keeping the earliest time and the first detail of each event; oldest first. */
  private static List<RecordedEvent> deduplicate(Stream<RecordedEvent> events) {
    Map<List<Object>, RecordedEvent> known = new LinkedHashMap<>();
    events
        .sorted(Comparator.comparing(RecordedEvent::at))
        .forEachOrdered(event -> known.merge(
            event.identity(),
            event,
            (first, same) -> first.detail().isEmpty() && !same.detail().isEmpty()
                ? same.withTime(first.at())
                : first));
    return List.copyOf(known.values());
  }

  private static List<RecordedEvent> newest(List<RecordedEvent> events, int limit) {
    return events.subList(Math.max(0, events.size() - limit), events.size());
  }

  @Override
  public synchronized List<String> all() {
    return newest(deduplicate(known()), MAX_EVENTS).stream().map(EventLine::of).toList();
  }

  @Override
  public synchronized List<String> own() {
    return Stream.concat(events.stream().filter(RecordedEvent::isOwn), local.stream())
        .map(EventLine::of)
        .toList();
  }

  @Override
  public synchronized void merge(List<String> lines) {
    Stream<RecordedEvent> read = lines.stream().flatMap(line -> EventLine.read(line).stream());
    learned = List.copyOf(newest(deduplicate(Stream.concat(learned.stream(), read)), MAX_EVENTS));
  }
}
