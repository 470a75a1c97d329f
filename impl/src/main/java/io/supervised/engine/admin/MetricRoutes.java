package io.supervised.engine.admin;

import static io.supervised.engine.admin.TrafficReport.rounded;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.supervised.engine.admin.TrafficReport.Calls;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.child.metrics.ClusterHistory;
import io.supervised.engine.metrics.CallSample;
import io.supervised.engine.metrics.LatencyHistogram;
import io.supervised.engine.metrics.MethodCalls;
import io.supervised.engine.node.health.NodeMonitor;
import io.supervised.engine.operator.NodeFacts;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.registry.store.StoreMetrics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The routes that report each node's process and store, each method's calls, and the cluster's calls over time. Thread-safe. */
public record MetricRoutes(
    ClusterOperator cluster,
    NodeMonitor monitor,
    Supplier<FormatReport> formats,
    ClusterHistory samples) {

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/nodes", request -> nodes());
    routes.report("/api/methods", this::methods);
    routes.report("/api/history", request -> history());
  }

  private Record nodes() {
    Map<String, NodeFacts> answers = cluster.survey(NodeOperator::facts);
    record Member(
        String node,
        String address,
        @Nullable String release,
        @Inline @Nullable NodeFacts facts,
        Optional<Integer> formatLevel) {}
    record Release(String release, int nodes, long running) {}
    record Missing(String node, String address, Instant since) {}
    record Report(
        List<String> silentNodes,
        int formatLevel,
        List<Member> nodes,
        List<Release> releases,
        List<Missing> missing,
        List<Store> stores) {}
    FormatReport levels = formats.get();
    Map<String, String> byNode = cluster.releases();
    Map<String, Release> releases = new LinkedHashMap<>();
    byNode.forEach((node, release) -> {
      long running =
          Optional.ofNullable(answers.get(node)).map(NodeFacts::running).orElse(0L);
      Release sum = releases.getOrDefault(release, new Release(release, 0, 0));
      releases.put(release, new Release(release, sum.nodes() + 1, sum.running() + running));
    });
    List<Member> members = new ArrayList<>();
    cluster
        .addresses()
        .forEach((node, address) -> members.add(
            new Member(node, address, byNode.get(node), answers.get(node), levels.levelOf(node))));
    List<Missing> absent = monitor.missingNodes().stream()
        .map(node -> new Missing(node.name(), node.address(), node.since().truncatedTo(SECONDS)))
        .toList();
    List<Release> running = List.copyOf(releases.values());
    return new Report(cluster.silent(answers), levels.level(), members, running, absent, stores());
  }

  private record Store(
      String node,
      String location,
      String onFailure,
      boolean failing,
      double writeLatencyMillis,
      int backlog) {}

  private List<Store> stores() {
    List<Store> rows = new ArrayList<>();
    cluster.activity().forEach((node, activity) -> {
      StoreMetrics store = activity.store();
      if (store != null) {
        String onFailure = store.refuses() ? "refuse" : "continue";
        double latency = rounded(store.writeLatency().toNanos() / 1e6);
        rows.add(new Store(
            node, store.location(), onFailure, store.failing(), latency, store.backlog()));
      }
    });
    return rows;
  }

  private Record methods(Request request) {
    int limit = request.limit();
    Map<String, List<MethodCalls>> answers = metrics(NodeOperator::methods);
    Map<List<String>, LatencyHistogram> sums = new LinkedHashMap<>();
    answers.values().stream()
        .flatMap(List::stream)
        .filter(method ->
            request.optional("bean").map(method.bean()::equalsIgnoreCase).orElse(true))
        .forEach(method -> sums.merge(
            List.of(method.bean(), method.method()), method.calls(), LatencyHistogram::plus));
    record Row(String bean, String method, @Inline Calls calls) {}
    record Report(List<String> silentNodes, List<Row> methods) {}
    List<Row> rows = sums.entrySet().stream()
        .sorted(Comparator.comparingDouble(method -> -method.getValue().busy()))
        .limit(limit)
        .map(sum -> new Row(sum.getKey().get(0), sum.getKey().get(1), Calls.of(sum.getValue())))
        .toList();
    return new Report(cluster.silent(answers), rows);
  }

  private Record history() {
    long asked = System.nanoTime();
    Instant now = Instant.now();
    Map<String, List<CallSample>> answers = metrics(NodeOperator::history);
    record Report(List<String> silentNodes, List<Point> points) {}
    List<Point> points =
        samples.merge(answers, asked).stream().map(point -> row(point, now)).toList();
    return new Report(cluster.silent(answers), points);
  }

  private record Point(
      Instant at,
      double callsPerSecond,
      double failedPerSecond,
      double unansweredPerSecond,
      double meanMillis,
      double p99Millis) {}

  private static Point row(ClusterHistory.Point point, Instant now) {
    return new Point(
        now.minus(point.age()).truncatedTo(SECONDS),
        rounded(point.calls().calls()),
        rounded(point.calls().failed()),
        rounded(point.unanswered()),
        rounded(point.calls().meanMillis()),
        point.calls().millisOf(TrafficReport.P99));
  }

  /** A node that collects no metrics counts as silent. */
  private <R> Map<String, R> metrics(Function<NodeOperator, Optional<R>> question) {
    Map<String, R> answers = new TreeMap<>();
    cluster
        .survey(question)
        .forEach((node, answer) -> answer.ifPresent(value -> answers.put(node, value)));
    return answers;
  }
}
