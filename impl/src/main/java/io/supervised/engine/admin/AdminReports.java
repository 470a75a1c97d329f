package io.supervised.engine.admin;

import io.supervised.ChildInfo;
import io.supervised.ChildPage;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Explanation;
import io.supervised.PlannedMove;
import io.supervised.Supervisor;
import io.supervised.engine.admin.RecentEvents.RecordedEvent;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.LibraryRules;
import io.supervised.engine.segment.directory.PassivatedChildren;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers read requests with records whose components are the JSON members. Thread-safe. */
public record AdminReports(
    Supervisor supervisor,
    ChildCounter counts,
    PassivatedChildren passivated,
    TrafficReport traffic,
    RecentEvents events,
    LibraryRules libraries) {
  private static final int LAST_EVENTS = 50;

  record Page(List<?> children, boolean more, Optional<String> next) {}

  /** The internal beans of libraries appear on request, and while one of their children does not run. */
  List<ChildCounter.Bean> beans(Request request) {
    return traffic.beans().stream()
        .filter(row -> request.isSet("internal")
            || !libraries.isInternal(row.bean() + "/")
            || row.figures().active() < row.figures().children())
        .toList();
  }

  /**
   * Returns a page of children, or the first matches if there is a filter. The internal children of libraries appear on request, in
   * the list of their bean, and while they fail.
   */
  Page children(Request request) {
    Predicate<String> listed =
        request.isSet("internal") || request.optional("bean").isPresent()
            ? _ -> true
            : child -> !libraries.isInternal(child);
    Predicate<ChildInfo> shown =
        child -> listed.test(child.name()) || child.state() != ChildState.ACTIVE;
    Map<String, String> query = request.parameters();
    int limit = request.limit();
    String state = query.get("state");
    if (PassivatedReport.STATE.equalsIgnoreCase(state)) {
      return new PassivatedReport(supervisor, passivated).children(query, listed, limit);
    }
    if (state != null
        && Stream.of(ChildState.values())
            .noneMatch(known -> known.name().equalsIgnoreCase(state))) {
      throw AdminLog.LOG.invalid(
          "state", state, PassivatedReport.STATE + " or one of " + List.of(ChildState.values()));
    }
    Predicate<ChildInfo> wanted = has(query, "node", child -> child.node().name())
        .and(has(query, "bean", ChildInfo::bean))
        .and(has(query, "state", child -> child.state().name()))
        .and(child -> lowerCase(child.name()).contains(lowerCase(query.getOrDefault("name", ""))));
    if (query.keySet().stream().anyMatch(List.of("node", "bean", "state", "name")::contains)) {
      List<ChildInfo> found = supervisor
          .streamChildren()
          .map(counts::current)
          .filter(wanted.and(shown))
          .limit(limit + 1L)
          .toList();
      return new Page(
          rows(found.subList(0, Math.min(limit, found.size()))),
          found.size() > limit,
          Optional.empty());
    }
    List<ChildInfo> found = new ArrayList<>();
    Optional<String> next = request.optional("from");
    do {
      ChildPage page = supervisor.children(next.orElse(null), limit - found.size());
      page.children().stream().filter(shown).forEach(found::add);
      next = page.next();
    } while (next.isPresent() && found.size() < limit);
    return new Page(rows(found), next.isPresent(), next);
  }

  private static Predicate<ChildInfo> has(
      Map<String, String> query, String key, Function<ChildInfo, String> member) {
    String value = query.get(key);
    return child -> value == null || lowerCase(member.apply(child)).equals(lowerCase(value));
  }

  static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  record Child(
      String child,
      String bean,
      ChildState state,
      String node,
      Instant since,
      long restarts,
      @Inline TrafficReport.Load load,
      String reason) {}

  private List<Child> rows(List<ChildInfo> children) {
    Function<String, TrafficReport.Load> load =
        traffic.of(children.stream().map(ChildInfo::name).toList());
    return children.stream()
        .map(counts::current)
        .map(child -> new Child(
            child.name(),
            child.bean(),
            child.state(),
            child.node().name(),
            child.since(),
            child.restarts(),
            load.apply(child.name()),
            child.reason().orElse("")))
        .toList();
  }

  record Explained(
      String child,
      boolean exists,
      @Nullable String state,
      @Inline Optional<Child> present,
      String why,
      String holder,
      List<String> candidates,
      Optional<ChildHistory.Moment> then,
      List<Event> events,
      @Inline Object details) {}

  /**
   * Explains a child, whether or not it exists: its placement, the reason and its events, and its location at a past time if one is given.
   *
   * @param details returns further members for a child's name
   */
  Explained child(Request request, Function<String, ?> details) {
    String name = request.required("name");
    Explanation explained = supervisor.explain(name);
    return new Explained(
        name,
        explained.child().isPresent() || supervisor.exists(name),
        supervisor.isPassivated(name) ? PassivatedReport.STATE : null,
        explained.child().map(child -> rows(List.of(child)).get(0)),
        explained.why(),
        explained.holder().map(ClusterNode::name).orElse(""),
        explained.candidates().stream().map(ClusterNode::name).toList(),
        request.optional("at").map(time -> moment(name, time)),
        eventRows(events.about(name, LAST_EVENTS)),
        details.apply(name));
  }

  private ChildHistory.Moment moment(String child, String time) {
    // the unescaped plus sign of an offset arrives as a space
    Instant at = ChildHistory.parseTime(time.replace(' ', '+'), events.now());
    return ChildHistory.at(at, events.about(child, RecentEvents.MAX_EVENTS));
  }

  record Move(String child, String from, String to, String reason) {}

  static List<Move> moves(List<PlannedMove> moves) {
    return moves.stream()
        .map(move -> new Move(move.child(), move.from().name(), move.to().name(), move.reason()))
        .toList();
  }

  record Event(long number, Instant at, String event, String child, String node, String detail) {}

  /** Lists the events after a given number, or else the latest ones. */
  List<Event> events(Request request) {
    if (request.optional("after").isPresent()) {
      int after = request.number("after", 0, Integer.MAX_VALUE);
      return eventRows(events.after(after, request.limit()));
    }
    int limit = request.limit();
    boolean notable = "false".equals(request.parameters().get("routine"));
    return eventRows(
        notable ? events.latestNotable(limit, libraries::isInternal) : events.latest(limit));
  }

  private static List<Event> eventRows(List<RecordedEvent> events) {
    return events.stream()
        .map(e ->
            new Event(e.number(), e.at(), e.kind(), e.child().orElse(""), e.node(), e.detail()))
        .toList();
  }
}
