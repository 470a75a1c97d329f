package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.base.problem.MissingNode;
import io.supervised.engine.child.metrics.ClusterHistory;
import io.supervised.engine.metrics.CallSample;
import io.supervised.engine.metrics.LatencyHistogram;
import io.supervised.engine.metrics.MethodCalls;
import io.supervised.engine.operator.NodeFacts;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.registry.store.StoreMetrics;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The routes that report each node's process and store, each method's calls, and the cluster's calls over time. Thread-safe. */
public final class MetricRoutes {

  private static final int THREE_DECIMALS = 1_000;

  private final ClusterOperator cluster;
  private final Supplier<List<MissingNode>> missing;
  private final ClusterHistory history = new ClusterHistory();

  public MetricRoutes(ClusterOperator cluster, Supplier<List<MissingNode>> missing) {
    this.missing = missing;
    this.cluster = cluster;
  }

  public void addTo(AdminRouteTable routes) {
    routes.get("/api/nodes", Permission.READ, request -> nodes());
    routes.get("/api/methods", Permission.READ, this::methods);
    routes.get("/api/history", Permission.READ, request -> history());
  }

  private Response nodes() {
    Map<String, NodeFacts> answers = cluster.survey(NodeOperator::facts);
    List<Map<String, Object>> rows = new ArrayList<>();
    cluster.addresses().forEach((node, address) -> {
      Map<String, Object> row = new LinkedHashMap<>();
      row.put("node", node);
      row.put("address", address);
      NodeFacts facts = answers.get(node);
      if (facts != null) {
        row.put("version", facts.version());
        row.put("java", facts.java());
        row.put("uptimeSeconds", facts.uptimeSeconds());
        row.put("heapUsedBytes", facts.heapUsedBytes());
        row.put("heapMaxBytes", facts.heapMaxBytes());
        row.put("processors", facts.processors());
      }
      rows.add(row);
    });
    Map<String, Object> report = report(cluster, answers.keySet(), "nodes", rows);
    report.put("missing", missing.get().stream().map(MetricRoutes::row).toList());
    report.put("stores", stores());
    return Response.of(report);
  }

  private static Map<String, Object> row(MissingNode node) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("node", node.name());
    row.put("address", node.address());
    row.put("since", node.since().truncatedTo(ChronoUnit.SECONDS));
    return row;
  }

  private List<Map<String, Object>> stores() {
    List<Map<String, Object>> rows = new ArrayList<>();
    cluster.activity().forEach((node, activity) -> {
      StoreMetrics store = activity.store();
      if (store != null) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("node", node);
        row.put("location", store.location());
        row.put("onFailure", store.refuses() ? "refuse" : "continue");
        row.put("failing", store.failing());
        row.put(
            "writeLatencyMillis",
            TrafficReport.rounded(store.writeLatency().toNanos() / 1e6, THREE_DECIMALS));
        row.put("backlog", store.backlog());
        rows.add(row);
      }
    });
    return rows;
  }

  private Response methods(Request request) {
    int limit = AdminReports.limit(request.parameters());
    Map<String, List<MethodCalls>> answers = metrics(NodeOperator::methods);
    Map<List<String>, LatencyHistogram> sums = new LinkedHashMap<>();
    answers.values().stream()
        .flatMap(List::stream)
        .filter(method ->
            request.optional("bean").map(method.bean()::equalsIgnoreCase).orElse(true))
        .forEach(method -> sums.merge(
            List.of(method.bean(), method.method()), method.calls(), LatencyHistogram::plus));
    List<Map<String, Object>> rows = sums.entrySet().stream()
        .sorted(Comparator.comparingDouble(method -> -method.getValue().busy()))
        .limit(limit)
        .map(method -> {
          Map<String, Object> row = new LinkedHashMap<>();
          row.put("bean", method.getKey().get(0));
          row.put("method", method.getKey().get(1));
          row.putAll(TrafficReport.fields(method.getValue()));
          return row;
        })
        .toList();
    return Response.of(report(cluster, answers.keySet(), "methods", rows));
  }

  private Response history() {
    long asked = System.nanoTime();
    Instant now = Instant.now();
    Map<String, List<CallSample>> answers = metrics(NodeOperator::history);
    return Response.of(report(
        cluster,
        answers.keySet(),
        "points",
        history.merge(answers, asked).stream().map(point -> row(point, now)).toList()));
  }

  private static Map<String, Object> row(ClusterHistory.Point point, Instant now) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("at", now.minus(point.age()).truncatedTo(ChronoUnit.SECONDS));
    row.put("callsPerSecond", TrafficReport.rounded(point.calls().calls(), THREE_DECIMALS));
    row.put("failedPerSecond", TrafficReport.rounded(point.calls().failed(), THREE_DECIMALS));
    row.put("unansweredPerSecond", TrafficReport.rounded(point.unanswered(), THREE_DECIMALS));
    row.put("meanMillis", TrafficReport.rounded(point.calls().meanMillis(), THREE_DECIMALS));
    row.put("p99Millis", point.calls().millisOf(TrafficReport.P99));
    return row;
  }

  /** A node that collects no metrics counts as silent. */
  private <R> Map<String, R> metrics(Function<NodeOperator, Optional<R>> question) {
    Map<String, R> answers = new TreeMap<>();
    cluster
        .survey(question)
        .forEach((node, answer) -> answer.ifPresent(value -> answers.put(node, value)));
    return answers;
  }

  /** Returns the rows together with the members that have not contributed to them. */
  static Map<String, Object> report(
      ClusterOperator cluster, Set<String> answered, String name, List<Map<String, Object>> rows) {
    Map<String, Object> report = new LinkedHashMap<>();
    report.put(
        "silentNodes",
        cluster.addresses().keySet().stream()
            .filter(node -> !answered.contains(node))
            .toList());
    report.put(name, rows);
    return report;
  }
}
