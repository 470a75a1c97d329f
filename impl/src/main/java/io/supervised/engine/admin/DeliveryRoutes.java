package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.admin.operator.LibraryRules;
import io.supervised.engine.admin.operator.ParkedSweep;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.engine.operator.DeliveryList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The routes that list, retry and discard a child's reminders and outgoing messages. They show a message's type, never its content.
 *
 * @param segments the value of {@code supervised.segments}
 */
public record DeliveryRoutes(ClusterOperator cluster, LibraryRules libraries, int segments) {

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/parked", this::parked);
    routes.post("/api/parked/retry", request -> sweep(request, false), "child", "bean", "all");
    routes.post("/api/parked/discard", request -> sweep(request, true), "child", "bean", "all");
    for (String child : AdminRoutes.CHILD_PATHS) {
      routes.report(child + "/deliveries", this::list);
      routes.post(child + "/retry", request -> change(request, false), "name", "id");
      routes.post(child + "/discard", request -> change(request, true), "name", "id");
    }
  }

  private Record parked(Request request) {
    int limit = request.limit();
    Map<String, Map<String, Integer>> answers = cluster.survey(node -> node.parked(limit + 1));
    Map<String, Integer> children = new TreeMap<>();
    answers.values().forEach(children::putAll);
    record Run(String child) {}
    record Row(String child, int parked) {}
    record Report(
        List<String> silentNodes,
        Optional<List<Run>> stuckRuns,
        List<Row> children,
        boolean more) {}
    List<Row> rows = children.entrySet().stream()
        .limit(limit)
        .map(child -> new Row(child.getKey(), child.getValue()))
        .toList();
    List<Run> stuck = children.isEmpty()
        ? List.of()
        : cluster.stuckRuns(limit).stream().map(Run::new).toList();
    return new Report(
        cluster.silent(answers),
        Optional.of(stuck).filter(runs -> !runs.isEmpty()),
        rows,
        children.size() > limit);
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
    return Response.of(result);
  }

  private Record list(Request request) {
    String child = request.required("name");
    int limit = request.limit();
    DeliveryList list =
        cluster.askHolder(child, (node, segment) -> node.deliveries(segment, child, limit));
    record Report(int total, int parked, List<Delivery> deliveries) {}
    List<Delivery> rows = list.first().stream().map(this::row).toList();
    return new Report(list.total(), list.parked(), rows);
  }

  /** {@code due} and {@code period} are empty strings if they do not apply. */
  private record Delivery(
      String id,
      String status,
      String messageType,
      String receiver,
      Object due,
      Object period,
      int failures,
      Optional<Boolean> drivesRun,
      String lastFailure) {}

  private Delivery row(PendingDelivery delivery) {
    return new Delivery(
        delivery.id(),
        status(delivery),
        delivery.messageType(),
        delivery.receiver(),
        delivery.parked() ? "" : delivery.due(),
        delivery.periodMillis() == 0 ? "" : Duration.ofMillis(delivery.periodMillis()),
        delivery.failures(),
        Optional.of(true).filter(yes -> libraries.isNeeded(delivery)),
        delivery.lastFailure());
  }

  private static String status(PendingDelivery delivery) {
    if (delivery.parked()) {
      return "parked";
    }
    return delivery.lastFailure().isEmpty() ? "pending" : "retrying";
  }

  private Response change(Request request, boolean discard) {
    String child = request.required("name");
    String id = request.required("id");
    var _ = cluster.askHolder(
        child,
        (node, segment) -> discard
            ? node.discardDelivery(segment, child, id)
            : node.retryDelivery(segment, child, id));
    return Response.DONE;
  }
}
