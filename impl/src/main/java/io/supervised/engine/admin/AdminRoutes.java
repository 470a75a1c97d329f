package io.supervised.engine.admin;

import static io.supervised.engine.admin.http.Permission.PUBLIC;
import static io.supervised.engine.admin.http.Permission.TOKEN;

import io.supervised.Supervisor;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.HttpRoute;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.LibraryRules;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.node.event.NodeHealth;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
   * @param termination terminates a child for an operator, and returns whether it existed
   * @param details gives a record or map that adds members to the explanation of a child
   */
  public static AdminRouteTable of(
      AdminContext node,
      Predicate<String> termination,
      LibraryRules libraries,
      Function<String, ?> details) {
    AdminRouteTable routes = new AdminRouteTable();
    routes.get("/", PUBLIC, page("page.html", "text/html"));
    routes.get("/page.css", PUBLIC, page("page.css", "text/css"));
    for (String script : List.of(
        "page.js",
        "page-api.js",
        "page-view.js",
        "page-charts.js",
        "page-child.js",
        "page-deliveries.js",
        "page-navigation.js",
        "page-queue.js",
        "page-work.js")) {
      routes.get("/" + script, PUBLIC, page(script, "text/javascript"));
    }
    addProbes(routes, node.health());
    routes.get("/api/token", TOKEN, request -> Response.of(Map.of("valid", true)));

    Supervisor supervisor = node.supervisor();
    ChildCounter counts = new ChildCounter(supervisor, node.passivated(), System::nanoTime);
    StatusReport status = new StatusReport(node, counts, libraries);
    TrafficReport traffic = new TrafficReport(supervisor, counts, node.monitor(), node.activity());
    AdminReports reports =
        new AdminReports(supervisor, counts, node.passivated(), traffic, node.events(), libraries);
    routes.report("/api/status", request -> status.status());
    routes.report("/api/problems", request -> status.problems());
    routes.report("/api/beans", request -> reports.beans(request));
    routes.report("/api/top", request -> traffic.top(request));
    routes.report("/api/settings", request -> node.settings());
    routes.report("/api/plan", request -> AdminReports.moves(supervisor.planRebalance()));
    routes.report("/api/events", request -> reports.events(request));
    routes.report("/api/children", request -> reports.children(request));
    for (String child : CHILD_PATHS) {
      routes.report(child, request -> reports.child(request, details));
      routes.post(child + "/restart", request -> restart(supervisor, request), "name");
      routes.post(
          child + "/terminate", request -> terminate(termination, libraries, request), "name");
      routes.post(child + "/move", request -> move(supervisor, request), "name", "node");
    }
    routes.post("/api/drain", request -> drain(supervisor, request), "wait");
    routes.post("/api/resume", request -> {
      supervisor.resume();
      return Response.DONE;
    });
    routes.post(
        "/api/rebalance", request -> Response.of(AdminReports.moves(supervisor.rebalance())));
    return routes;
  }

  /** Starts to drain the local node, and waits for the end for as long as the parameter {@code wait} allows. */
  private static Response drain(Supervisor supervisor, Request request) {
    String text = request.optional("wait").orElse("0s");
    Duration wait = Durations.tryParse(text)
        .filter(given -> !given.isNegative() && given.compareTo(Duration.ofDays(1)) <= 0)
        .orElseThrow(
            () -> AdminLog.LOG.invalid("wait", text, "a duration of up to 24h, such as 30s"));
    record Result(boolean done, String node) {}
    boolean done =
        Waits.within(wait, supervisor.drain().thenApply(drained -> true)).orElse(false);
    return Response.of(new Result(done, supervisor.localNode().name()));
  }

  private static Response restart(Supervisor supervisor, Request request) {
    supervisor.restartChild(request.required("name"));
    return Response.DONE;
  }

  private static Response terminate(
      Predicate<String> termination, LibraryRules libraries, Request request) {
    String child = request.required("name");
    libraries.checkTermination(child);
    record Result(boolean done, Optional<String> warning) {}
    return termination.test(child)
        ? Response.of(new Result(true, libraries.terminationWarning(child)))
        : Response.error(404, AdminLog.LOG.unknownChild(child));
  }

  private static Response move(Supervisor supervisor, Request request) {
    supervisor.move(request.required("name"), request.required("node"));
    return Response.DONE;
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
