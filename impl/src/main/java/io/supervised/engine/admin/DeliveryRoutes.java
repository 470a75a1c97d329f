package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.http.Route;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.admin.operator.ParkedSweep;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.engine.operator.DeliveryList;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The routes that list, retry and discard a child's reminders and outgoing messages. They show a message's type, never its content.
 *
 * @param segments the value of {@code supervised.segments}
 */
public record DeliveryRoutes(ClusterOperator cluster, int segments) {

  public void addTo(AdminRouteTable routes) {
    routes.get("/api/parked", Permission.READ, this::parked);
    routes.post("/api/parked/retry", request -> sweep(request, false), "child", "bean", "all");
    routes.post("/api/parked/discard", request -> sweep(request, true), "child", "bean", "all");
    for (String child : AdminRoutes.CHILD_PATHS) {
      routes.get(child + "/deliveries", Permission.READ, this::list);
      routes.post(child + "/retry", change(cluster::retryDelivery), "name", "id");
      routes.post(child + "/discard", change(cluster::discardDelivery), "name", "id");
    }
  }

  private Response parked(Request request) {
    int limit = AdminReports.limit(request.parameters());
    Map<String, Map<String, Integer>> answers = cluster.survey(node -> node.parked(limit + 1));
    Map<String, Integer> children = new TreeMap<>();
    answers.values().forEach(children::putAll);
    List<Map<String, Object>> rows = children.entrySet().stream()
        .limit(limit)
        .<Map<String, Object>>map(
            child -> new TreeMap<>(Map.of("child", child.getKey(), "parked", child.getValue())))
        .toList();
    Map<String, Object> report = MetricRoutes.report(cluster, answers.keySet(), "children", rows);
    report.put("more", children.size() > limit);
    return Response.of(report);
  }

  /** The selection is explicit, so that a missing or empty name cannot discard the deliveries of all children. */
  private Response sweep(Request request, boolean discard) {
    boolean all = request.isSet("all");
    if (request.parameters().size() != 1 || (!all && request.optional("all").isPresent())) {
      throw AdminLog.LOG.noSelection();
    }
    ParkedSweep sweep = new ParkedSweep(cluster, segments, discard);
    ParkedSweep.Result result = request.optional("child").isPresent()
        ? sweep.ofChild(request.required("child"))
        : sweep.ofBean(all ? "" : request.required("bean"));
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("complete", result.failed() == 0 && result.warnings().isEmpty());
    report.put("deliveries", result.deliveries());
    report.put("children", result.children());
    report.put("failed", result.failed());
    report.put(
        "failures",
        result.failures().entrySet().stream()
            .map(each -> new TreeMap<>(Map.of("child", each.getKey(), "message", each.getValue())))
            .toList());
    report.put(
        "warnings",
        result.warnings().stream().map(text -> Map.of("message", text)).toList());
    return Response.of(report);
  }

  private Response list(Request request) {
    DeliveryList deliveries =
        cluster.deliveries(request.required("name"), AdminReports.limit(request.parameters()));
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("total", deliveries.total());
    report.put("parked", deliveries.parked());
    report.put(
        "deliveries", deliveries.first().stream().map(DeliveryRoutes::row).toList());
    return Response.of(report);
  }

  private static Map<String, Object> row(PendingDelivery delivery) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("id", delivery.id());
    row.put("status", status(delivery));
    row.put("messageType", delivery.messageType());
    row.put("receiver", delivery.receiver());
    row.put("due", delivery.parked() ? "" : delivery.due());
    row.put(
        "period", delivery.periodMillis() == 0 ? "" : Duration.ofMillis(delivery.periodMillis()));
    row.put("failures", delivery.failures());
    row.put("lastFailure", delivery.lastFailure());
    return row;
  }

  private static String status(PendingDelivery delivery) {
    if (delivery.parked()) {
      return "parked";
    }
    return delivery.failures() > 0 ? "retrying" : "pending";
  }

  private static Route change(BiConsumer<String, String> action) {
    return request -> {
      action.accept(request.required("name"), request.required("id"));
      return Response.of(Map.of("done", true));
    };
  }
}
