package io.supervised.engine.admin;

import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.engine.child.CallFigures;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.ChildWork;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.function.Function;
import java.util.stream.Stream;

/** How beans and children were called in the last minute, by the figures of all nodes. Thread-safe. */
record Traffic(Supervisor supervisor, ChildCounts census, CallReports nodes) {

  private static final double SLOWEST = 0.99;

  /** The beans with their children and calls. */
  List<Map<String, Object>> beans() {
    Map<String, CallFigures> called = sum(nodes.ask(List.of(), 0)).beans();
    List<Map<String, Object>> beans = census.beans();
    beans.forEach(bean -> bean.putAll(told(called, String.valueOf(bean.get("bean")))));
    return beans;
  }

  /** The calls of each of these children, by its name: what waits and runs, and those of the last minute. */
  Function<String, Map<String, Object>> of(List<String> children) {
    CallReport all = sum(children.isEmpty() ? Map.of() : nodes.ask(children, 0));
    return child -> {
      Map<String, Object> told = told(all.work().getOrDefault(child, ChildWork.NONE));
      told.putAll(told(all.children(), child));
      return told;
    };
  }

  private static Map<String, Object> told(ChildWork work) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("waiting", work.waiting());
    told.put("running", String.join(", ", work.running().keySet()));
    told.put(
        "runningMillis",
        work.running().values().stream().mapToLong(Long::longValue).max().orElse(0));
    return told;
  }

  /** What was busiest: first all calls, then so many beans and children at most, those that took most of the time first. */
  Map<String, Object> top(int most) {
    Map<String, CallReport> reports = nodes.ask(List.of(), most);
    CallReport all = sum(reports);
    Map<String, Object> top = new LinkedHashMap<>(
        told(all.beans().values().stream().reduce(CallFigures.NONE, CallFigures::plus)));
    top.put(
        "silentNodes",
        supervisor.nodes().stream()
            .map(ClusterNode::name)
            .filter(node -> !reports.containsKey(node) || !reports.get(node).counted())
            .toList());
    Map<String, ChildCounts.Tally> present = census.take().beans();
    top.put(
        "beans",
        busiest(all.beans())
            .map(bean -> row(
                "bean",
                bean,
                present.getOrDefault(bean.getKey(), new ChildCounts.Tally()).told()))
            .limit(most)
            .toList());
    top.put(
        "children",
        busiest(all.children())
            .flatMap(child -> supervisor.find(child.getKey()).stream()
                .map(found -> row("child", child, place(found))))
            .limit(most)
            .toList());
    return top;
  }

  private static Stream<Entry<String, CallFigures>> busiest(Map<String, CallFigures> called) {
    return called.entrySet().stream()
        .filter(each -> each.getValue().calls() > 0)
        .sorted(Comparator.comparingDouble(each -> -each.getValue().busy()));
  }

  private static Map<String, Object> row(
      String kind, Entry<String, CallFigures> called, Map<String, Object> more) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put(kind, called.getKey());
    row.putAll(told(called.getValue()));
    row.putAll(more);
    return row;
  }

  private static Map<String, Object> place(ChildInfo child) {
    Map<String, Object> place = new LinkedHashMap<>();
    place.put("restarts", child.restarts());
    place.put("node", child.node().name());
    place.put("bean", child.bean());
    return place;
  }

  private static CallReport sum(Map<String, CallReport> nodes) {
    CallReport sum = new CallReport(true, new HashMap<>(), new HashMap<>(), new HashMap<>());
    for (CallReport node : nodes.values()) {
      node.beans().forEach((bean, calls) -> sum.beans().merge(bean, calls, CallFigures::plus));
      node.children()
          .forEach((child, calls) -> sum.children().merge(child, calls, CallFigures::plus));
      sum.work().putAll(node.work());
    }
    return sum;
  }

  private static Map<String, Object> told(Map<String, CallFigures> called, String name) {
    return told(called.getOrDefault(name, CallFigures.NONE));
  }

  /** Rounded up, so that a single failure does not fade to none before its time. */
  private static Map<String, Object> told(CallFigures calls) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("calls", (long) Math.ceil(calls.calls()));
    told.put("failed", (long) Math.ceil(calls.failed()));
    told.put("meanMillis", rounded(calls.meanMillis(), 1_000));
    told.put("p99Millis", calls.millisOf(SLOWEST));
    told.put("busyPercent", rounded(100 * calls.busy(), 10));
    return told;
  }

  private static double rounded(double figure, double parts) {
    return Math.round(figure * parts) / parts;
  }
}
