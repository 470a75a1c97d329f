package io.supervised.engine.admin;

import static io.supervised.engine.admin.http.Permission.PUBLIC;
import static io.supervised.engine.admin.http.Permission.READ;
import static io.supervised.engine.admin.http.Permission.TOKEN;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.HttpRoute;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.node.event.NodeHealth;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lists the routes for the page, the probes, the reports and the actions. */
public final class AdminRoutes {

  /** The name can be in the query too, because browsers remove "." and ".." from a path. */
  static final List<String> CHILD_PATHS = List.of("/api/children/{name}", "/api/child");

  private static final Map<String, Predicate<NodeHealth>> PROBES =
      Map.of("started", NodeHealth::started, "ready", NodeHealth::ready, "live", NodeHealth::live);

  private AdminRoutes() {}

  /** Returns the table that serves the probes while the node starts. */
  public static AdminRouteTable whileStarting(Supplier<NodeHealth> health) {
    AdminRouteTable routes = AdminRouteTable.ofStartingNode();
    addProbes(routes, health);
    return routes;
  }

  private static void addProbes(AdminRouteTable routes, Supplier<NodeHealth> health) {
    routes.get("/health/{probe}", PUBLIC, request -> probe(request.required("probe"), health));
  }

  /**
   * Returns a table to which the caller may add further routes.
   *
   * @param details gives a record or map that adds members to the explanation of a child
   */
  public static AdminRouteTable of(AdminContext node, Function<String, ?> details) {
    AdminRouteTable routes = new AdminRouteTable();
    routes.get("/", PUBLIC, page("page.html", "text/html"));
    routes.get("/page.css", PUBLIC, page("page.css", "text/css"));
    for (String script : List.of(
        "page.js",
        "page-api.js",
        "page-view.js",
        "page-charts.js",
        "page-child.js",
        "page-deliveries.js")) {
      routes.get("/" + script, PUBLIC, page(script, "text/javascript"));
    }
    addProbes(routes, node.health());
    routes.get("/api/token", TOKEN, request -> Response.of(Map.of("valid", true)));

    ChildCounter counts = new ChildCounter(node.supervisor(), node.passivated(), System::nanoTime);
    StatusReport status = new StatusReport(node, counts);
    AdminReports reports = new AdminReports(node, counts);
    routes.get("/api/status", READ, request -> Response.of(status.status()));
    routes.get("/api/problems", READ, request -> Response.of(status.problems()));
    routes.get("/api/beans", READ, request -> Response.of(reports.beans()));
    routes.get("/api/top", READ, request -> Response.of(reports.top(request.parameters())));
    routes.get("/api/settings", READ, request -> Response.of(node.settings()));
    routes.get(
        "/api/plan",
        READ,
        request -> Response.of(AdminReports.moves(node.supervisor().planRebalance())));
    routes.get("/api/events", READ, request -> Response.of(reports.events(request.parameters())));
    routes.get(
        "/api/children", READ, request -> Response.of(reports.children(request.parameters())));

    AdminActions actions = new AdminActions(node.supervisor());
    HttpRoute explain =
        request -> Response.of(reports.child(request.required("name"), request, details));
    for (String child : CHILD_PATHS) {
      routes.get(child, READ, explain);
      routes.post(child + "/restart", actions::restart, "name");
      routes.post(child + "/terminate", actions::terminate, "name");
      routes.post(child + "/move", actions::move, "name", "node");
    }
    routes.post("/api/drain", new DrainRoute(node.supervisor()), "wait");
    routes.post("/api/resume", request -> actions.resume());
    routes.post("/api/rebalance", request -> actions.rebalance());
    return routes;
  }

  /** Serves a static file of the page. The files contain no data of the cluster. */
  private static HttpRoute page(String resource, String contentType) {
    return request -> Response.stream(contentType + "; charset=utf-8", out -> {
      try (InputStream file = AdminRoutes.class.getResourceAsStream(resource)) {
        Objects.requireNonNull(file, resource).transferTo(out);
      }
    });
  }

  /** Answers a health probe with a status alone, so it needs no token. */
  private static Response probe(String name, Supplier<NodeHealth> health) {
    Predicate<NodeHealth> probe = PROBES.get(name);
    if (probe == null) {
      return Response.empty(404);
    }
    return Response.empty(probe.test(health.get()) ? 200 : 503);
  }
}
