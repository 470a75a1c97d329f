package io.supervised.engine.admin;

import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.ChildWork;
import io.supervised.engine.metrics.LatencyHistogram;
import io.supervised.engine.operator.NodeActivity;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Aggregates the last minute's calls of beans and children over all nodes. Thread-safe. */
record TrafficReport(
    Supervisor supervisor,
    ChildCounter counts,
    CallReports nodes,
    Supplier<Map<String, NodeActivity>> activity) {

  static final double P99 = 0.99;

  /** Returns a row for each bean, with its children and calls. */
  List<Map<String, Object>> beans() {
    Map<String, LatencyHistogram> called = sum(nodes.ask(List.of(), 0)).beans();
    return counts.beans(bean -> fields(called, bean));
  }

  /** Returns the call fields of these children, by name: waiting and running calls, and those of the last minute. */
  Function<String, Map<String, Object>> of(List<String> children) {
    Totals all = sum(children.isEmpty() ? Map.of() : nodes.ask(children, 0));
    return child -> {
      Map<String, Object> fields = fields(all.work().getOrDefault(child, ChildWork.NONE));
      fields.putAll(fields(all.children(), child));
      return fields;
    };
  }

  private static Map<String, Object> fields(ChildWork work) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("waiting", work.waiting());
    fields.put("running", String.join(", ", work.running().keySet()));
    fields.put(
        "runningMillis",
        work.running().values().stream().mapToLong(Long::longValue).max().orElse(0));
    return fields;
  }

  /** Reports the totals of all calls, then up to {@code limit} beans and children, in descending order of busy time. */
  Map<String, Object> top(int limit) {
    Map<String, CallReport> reports = nodes.ask(List.of(), limit);
    Totals all = sum(reports);
    Map<String, Object> top = new LinkedHashMap<>(fields(
        all.beans().values().stream().reduce(LatencyHistogram.EMPTY, LatencyHistogram::plus)));
    Collection<NodeActivity> callers = activity.get().values();
    long made = callers.stream().mapToLong(NodeActivity::calls).sum();
    long failed = callers.stream().mapToLong(NodeActivity::failedCalls).sum();
    top.put("callerCalls", made);
    top.put("callerErrors", failed);
    top.put("errorPercent", made == 0 ? 0 : rounded(100.0 * failed / made, 1_000));
    top.put(
        "silentNodes",
        supervisor.nodes().stream()
            .map(ClusterNode::name)
            .filter(node -> !reports.containsKey(node) || !reports.get(node).counted())
            .toList());
    Map<String, ChildCounter.Tally> present = counts.snapshot().beans();
    top.put(
        "beans",
        busiest(all.beans())
            .map(bean -> row(
                "bean",
                bean,
                present.getOrDefault(bean.getKey(), new ChildCounter.Tally()).fields()))
            .limit(limit)
            .toList());
    top.put(
        "children",
        busiest(all.children())
            .flatMap(child -> supervisor.find(child.getKey()).stream()
                .map(found -> row("child", child, location(found))))
            .limit(limit)
            .toList());
    return top;
  }

  private static Stream<Entry<String, LatencyHistogram>> busiest(
      Map<String, LatencyHistogram> called) {
    return called.entrySet().stream()
        .filter(each -> each.getValue().calls() > 0)
        .sorted(Comparator.comparingDouble(each -> -each.getValue().busy()));
  }

  private static Map<String, Object> row(
      String kind, Entry<String, LatencyHistogram> called, Map<String, Object> more) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put(kind, called.getKey());
    row.putAll(fields(called.getValue()));
    row.putAll(more);
    return row;
  }

  private static Map<String, Object> location(ChildInfo child) {
    Map<String, Object> location = new LinkedHashMap<>();
    location.put("restarts", child.restarts());
    location.put("node", child.node().name());
    location.put("bean", child.bean());
    return location;
  }

  private record Totals(
      Map<String, LatencyHistogram> beans,
      Map<String, LatencyHistogram> children,
      Map<String, ChildWork> work) {}

  private static Totals sum(Map<String, CallReport> nodes) {
    Totals sum = new Totals(new HashMap<>(), new HashMap<>(), new HashMap<>());
    for (CallReport node : nodes.values()) {
      node.beans()
          .forEach(
              (bean, calls) -> sum.beans().merge(bean, calls.histogram(), LatencyHistogram::plus));
      node.children()
          .forEach((child, calls) ->
              sum.children().merge(child, calls.histogram(), LatencyHistogram::plus));
      sum.work().putAll(node.work());
    }
    return sum;
  }

  private static Map<String, Object> fields(Map<String, LatencyHistogram> called, String name) {
    return fields(called.getOrDefault(name, LatencyHistogram.EMPTY));
  }

  /** Rounds counts up, so that a single failure does not decay to zero too early. */
  static Map<String, Object> fields(LatencyHistogram calls) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("calls", (long) Math.ceil(calls.calls()));
    fields.put("failed", (long) Math.ceil(calls.failed()));
    fields.put("meanMillis", rounded(calls.meanMillis(), 1_000));
    fields.put("p99Millis", calls.millisOf(P99));
    fields.put("busyPercent", rounded(100 * calls.busy(), 10));
    return fields;
  }

  static double rounded(double figure, double parts) {
    return Math.round(figure * parts) / parts;
  }
}
