package io.supervised.engine.admin;

import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.ChildWork;
import io.supervised.engine.metrics.LatencyHistogram;
import io.supervised.engine.node.health.NodeMonitor;
import io.supervised.engine.operator.NodeActivity;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Aggregates the last minute's calls of beans and children over all nodes. Thread-safe. */
record TrafficReport(
    Supervisor supervisor,
    ChildCounter counts,
    NodeMonitor nodes,
    Supplier<Map<String, NodeActivity>> activity) {

  static final double P99 = 0.99;

  private static final int BUSIEST = 8;

  record Calls(long calls, long failed, double meanMillis, double p99Millis, double busyPercent) {

    /** Rounds counts up, so that a single failure does not decay to zero too early. */
    static Calls of(LatencyHistogram calls) {
      return new Calls(
          (long) Math.ceil(calls.calls()),
          (long) Math.ceil(calls.failed()),
          rounded(calls.meanMillis()),
          calls.millisOf(P99),
          Math.round(100 * calls.busy() * 10) / 10.0);
    }
  }

  /** The waiting and running calls of a child, and those of the last minute. */
  record Load(
      int waiting,
      String running,
      long runningMillis,
      @Inline Calls calls) {}

  record Top(
      @Inline Calls calls,
      long callerCalls,
      long callerErrors,
      double errorPercent,
      List<String> silentNodes,
      List<String> commitBound,
      List<BusyBean> beans,
      List<BusyChild> children) {}

  record BusyBean(String bean, @Inline Calls calls, @Inline ChildCounter.Figures figures) {}

  record BusyChild(String child, @Inline Calls calls, long restarts, String node, String bean) {}

  /** Returns a row for each bean, with its children and calls. */
  List<ChildCounter.Bean> beans() {
    Map<String, LatencyHistogram> called = sum(nodes.calls(List.of(), 0)).beans();
    return counts.beans(bean -> calls(called, bean));
  }

  /** Returns the load of these children, by name. */
  Function<String, Load> of(List<String> children) {
    Totals all = sum(children.isEmpty() ? Map.of() : nodes.calls(children, 0));
    return child -> {
      ChildWork work = all.work().getOrDefault(child, ChildWork.NONE);
      String methods = String.join(", ", work.running().keySet());
      long longest =
          work.running().values().stream().mapToLong(Long::longValue).max().orElse(0);
      return new Load(work.waiting(), methods, longest, calls(all.children(), child));
    };
  }

  /** Reports the totals of all calls, then up to {@code limit} beans and children, in descending order of busy time. */
  Top top(Request request) {
    int limit = request.number("limit", BUSIEST, Request.MAX_LIMIT);
    var commitBound = nodes.commitBound();
    Map<String, CallReport> reports = nodes.calls(List.of(), limit);
    Totals all = sum(reports);
    Collection<NodeActivity> callers = activity.get().values();
    long made = callers.stream().mapToLong(NodeActivity::calls).sum();
    long failed = callers.stream().mapToLong(NodeActivity::failedCalls).sum();
    ChildCounter.Count count = counts.snapshot();
    return new Top(
        Calls.of(
            all.beans().values().stream().reduce(LatencyHistogram.EMPTY, LatencyHistogram::plus)),
        made,
        failed,
        made == 0 ? 0 : rounded(100.0 * failed / made),
        supervisor.nodes().stream()
            .map(ClusterNode::name)
            .filter(node -> !reports.containsKey(node) || !reports.get(node).counted())
            .toList(),
        Waits.join(commitBound).stream().sorted().limit(limit).toList(),
        busiest(all.beans())
            .map(bean -> new BusyBean(bean, calls(all.beans(), bean), count.ofBean(bean)))
            .limit(limit)
            .toList(),
        busiest(all.children())
            .flatMap(name -> supervisor.find(name).stream())
            .map(child -> row(child, calls(all.children(), child.name())))
            .limit(limit)
            .toList());
  }

  private static Stream<String> busiest(Map<String, LatencyHistogram> called) {
    return called.entrySet().stream()
        .filter(each -> each.getValue().calls() > 0)
        .sorted(Comparator.comparingDouble(each -> -each.getValue().busy()))
        .map(Map.Entry::getKey);
  }

  private static BusyChild row(ChildInfo child, Calls calls) {
    return new BusyChild(child.name(), calls, child.restarts(), child.node().name(), child.bean());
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

  private static Calls calls(Map<String, LatencyHistogram> called, String name) {
    return Calls.of(called.getOrDefault(name, LatencyHistogram.EMPTY));
  }

  /** Rounds to three decimals. */
  static double rounded(double figure) {
    return Math.round(figure * 1_000) / 1_000.0;
  }
}
