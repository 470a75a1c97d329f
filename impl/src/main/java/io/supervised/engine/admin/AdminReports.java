package io.supervised.engine.admin;

import io.supervised.ChildInfo;
import io.supervised.ChildPage;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Explanation;
import io.supervised.PlannedMove;
import io.supervised.Supervisor;
import io.supervised.engine.admin.RecentEvents.RecordedEvent;
import io.supervised.engine.node.options.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers read requests with maps and lists. Thread-safe. */
final class AdminReports {

  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_LIMIT = 1_000;
  private static final int LAST_EVENTS = 50;
  private static final int BUSIEST = 8;

  private final Supervisor supervisor;
  private final ChildCounter counts;
  private final TrafficReport traffic;
  private final RecentEvents events;
  private final List<Setting> settings;

  AdminReports(AdminContext node, ChildCounter counts) {
    this.supervisor = node.supervisor();
    this.counts = counts;
    this.traffic = new TrafficReport(supervisor, counts, node.calls(), node.activity());
    this.events = node.events();
    this.settings = node.settings();
  }

  List<Map<String, Object>> beans() {
    return traffic.beans();
  }

  /** Reports the busiest beans and children of the last minute. */
  Map<String, Object> top(Map<String, String> query) {
    return traffic.top(number(query, "limit", BUSIEST, MAX_LIMIT));
  }

  /** Returns a page of children, or the first matches if there is a filter. */
  Map<String, Object> children(Map<String, String> query) {
    int limit = limit(query);
    String state = query.get("state");
    if (PassivatedReport.STATE.equalsIgnoreCase(state)) {
      return new PassivatedReport(supervisor).children(query, limit);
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
    Map<String, Object> answer = new LinkedHashMap<>();
    if (query.keySet().stream().anyMatch(List.of("node", "bean", "state", "name")::contains)) {
      List<ChildInfo> found = supervisor
          .streamChildren()
          .map(counts::current)
          .filter(wanted)
          .limit(limit + 1L)
          .toList();
      answer.put("children", rows(found.subList(0, Math.min(limit, found.size()))));
      answer.put("more", found.size() > limit);
    } else {
      ChildPage page = supervisor.children(query.get("from"), limit);
      answer.put("children", rows(page.children()));
      answer.put("more", page.next().isPresent());
      page.next().ifPresent(next -> answer.put("next", next));
    }
    return answer;
  }

  private static Predicate<ChildInfo> has(
      Map<String, String> query, String key, Function<ChildInfo, String> member) {
    String value = query.get(key);
    return child -> value == null || lowerCase(member.apply(child)).equals(lowerCase(value));
  }

  static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  private List<Map<String, Object>> rows(List<ChildInfo> children) {
    Function<String, Map<String, Object>> calls =
        traffic.of(children.stream().map(ChildInfo::name).toList());
    return children.stream()
        .map(child -> row(counts.current(child), calls.apply(child.name())))
        .toList();
  }

  private static Map<String, Object> row(ChildInfo child, Map<String, Object> calls) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("child", child.name());
    row.put("bean", child.bean());
    row.put("state", child.state());
    row.put("node", child.node().name());
    row.put("since", child.since());
    row.put("restarts", child.restarts());
    row.putAll(calls);
    row.put("reason", child.reason().orElse(""));
    return row;
  }

  /**
   * Explains a child, whether or not it exists: its placement, the reason and its events, and its location at a past time if one is given.
   */
  Map<String, Object> child(String name, Map<String, String> query) {
    Explanation explained = supervisor.explain(name);
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("child", name);
    answer.put("exists", explained.child().isPresent() || supervisor.exists(name));
    if (supervisor.isPassivated(name)) {
      answer.put("state", PassivatedReport.STATE);
    }
    explained.child().ifPresent(child -> rows(List.of(child)).forEach(answer::putAll));
    answer.put("why", explained.why());
    answer.put("holder", explained.holder().map(ClusterNode::name).orElse(""));
    answer.put(
        "candidates", explained.candidates().stream().map(ClusterNode::name).toList());
    String at = query.get("at");
    if (at != null) { // the unescaped plus sign of an offset arrives as a space
      answer.put(
          "then",
          ChildHistory.at(
              ChildHistory.parseTime(at.replace(' ', '+'), events.now()),
              events.about(name, RecentEvents.MAX_EVENTS)));
    }
    answer.put("events", eventRows(events.about(name, LAST_EVENTS)));
    return answer;
  }

  /** Lists the planned moves and their reasons. */
  List<Map<String, Object>> plan() {
    return supervisor.planRebalance().stream().map(AdminReports::row).toList();
  }

  static Map<String, Object> row(PlannedMove move) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("child", move.child());
    row.put("from", move.from().name());
    row.put("to", move.to().name());
    row.put("reason", move.reason());
    return row;
  }

  /** Lists the settings of this node and their sources. */
  List<Map<String, Object>> settings() {
    return settings.stream()
        .map(setting -> {
          Map<String, Object> row = new LinkedHashMap<>();
          row.put("key", setting.key());
          row.put("value", setting.value());
          row.put("source", setting.source());
          return row;
        })
        .toList();
  }

  /** Lists the events after a given number, or else the latest ones. */
  List<Map<String, Object>> events(Map<String, String> query) {
    return eventRows(
        query.containsKey("after")
            ? events.after(number(query, "after", 0, Integer.MAX_VALUE), limit(query))
            : events.latest(limit(query)));
  }

  private static List<Map<String, Object>> eventRows(List<RecordedEvent> events) {
    return events.stream().map(AdminReports::row).toList();
  }

  private static Map<String, Object> row(RecordedEvent event) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("number", event.number());
    row.put("at", event.at());
    row.put("event", event.kind());
    row.put("child", event.child().orElse(""));
    row.put("node", event.node());
    row.put("detail", event.detail());
    return row;
  }

  static int limit(Map<String, String> query) {
    return number(query, "limit", DEFAULT_LIMIT, MAX_LIMIT);
  }

  private static int number(Map<String, String> query, String key, int defaultValue, int max) {
    String given = query.get(key);
    if (given == null) {
      return defaultValue;
    }
    if (!given.matches("\\d{1,9}") || Integer.parseInt(given) > max) {
      throw AdminLog.LOG.invalid(key, given, "a whole number from 0 to " + max);
    }
    return Integer.parseInt(given);
  }
}
