package io.supervised.engine.admin;

import io.supervised.QueryPage;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.spi.JobCatalog;
import io.supervised.spi.JobCatalog.Change;
import io.supervised.spi.JobCatalog.Details;
import io.supervised.spi.JobCatalog.Selection;
import io.supervised.spi.WorkCatalog;
import io.supervised.spi.WorkCatalog.Group;
import io.supervised.spi.WorkCatalog.Item;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The routes that list the work of libraries, such as queues with their jobs. */
public record WorkRoutes(List<WorkCatalog> catalogs, ClusterOperator cluster) {

  private static final List<String> LIMITS = List.of("concurrency", "per-node", "per-key", "rate");

  private record Page(List<Item> items, boolean more, Optional<String> next) {}

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/work", request -> Map.of("kinds", kinds()));
    routes.report(
        "/api/work/{kind}",
        request -> catalogOf(request).groups().stream().map(WorkRoutes::row).toList());
    routes.report("/api/work/{kind}/{name}", this::items);
    routes.report("/api/work/{kind}/{name}/details", this::details);
    routes.post(
        "/api/work/{kind}/{name}/limits", this::changeLimits, LIMITS.toArray(String[]::new));
    routes.post(
        "/api/work/{kind}/{name}/jobs/{action}", this::performOnJobs, "status", "cause", "from");
    routes.post("/api/work/{kind}/{name}/{action}", request -> {
      catalogOf(request).perform(request.required("name"), request.required("action"));
      recordAction(request, request.required("action"));
      return Response.DONE;
    });
  }

  private void recordAction(Request request, String action) {
    cluster.recordAction("", "queue " + request.required("name") + ": " + action);
  }

  private JobCatalog queuesOf(Request request) {
    if (catalogOf(request) instanceof JobCatalog queues) {
      return queues;
    }
    throw AdminLog.LOG.invalid("kind", request.required("kind"), "queues");
  }

  private Details details(Request request) {
    int intervals = 2 * request.number("minutes", 60, 60);
    Details all = queuesOf(request).details(request.required("name"));
    int size = all.activity().size();
    return new Details(
        all.limits(), all.causes(), all.activity().subList(Math.max(0, size - intervals), size));
  }

  private Response changeLimits(Request request) {
    Map<String, String> limits = new TreeMap<>(request.parameters());
    limits.keySet().retainAll(LIMITS);
    if (limits.isEmpty()) {
      throw AdminLog.LOG.missingParameter(String.join(" or ", LIMITS));
    }
    String queue = request.required("name");
    queuesOf(request).changeLimits(queue, limits);
    recordAction(request, "set the limits " + limits);
    return Response.of(Map.of("limits", queuesOf(request).details(queue).limits()));
  }

  /** Changes one page, so that a request stays short, and a client that stops also stops the change. */
  private Response performOnJobs(Request request) {
    String action = request.required("action");
    Selection jobs = selectionOf(request);
    Change change =
        queuesOf(request).performOnJobs(jobs, action, request.optional("from").orElse(null));
    if (request.optional("from").isEmpty() && change.changed() > 0) {
      recordAction(
          request,
          action + " the " + jobs.status().toLowerCase(Locale.ROOT) + " jobs"
              + jobs.cause().map(cause -> " with the cause " + cause).orElse(""));
    }
    record Result(@Inline Change change, boolean more) {}
    return Response.of(new Result(change, change.next().isPresent()));
  }

  private static Selection selectionOf(Request request) {
    return new Selection(
        request.required("name"), request.required("status"), request.optional("cause"));
  }

  private List<String> kinds() {
    return catalogs.stream().map(WorkCatalog::kind).sorted().toList();
  }

  private WorkCatalog catalogOf(Request request) {
    String kind = request.required("kind");
    return catalogs.stream()
        .filter(catalog -> catalog.kind().equals(kind))
        .findFirst()
        .orElseThrow(() -> AdminLog.LOG.invalid(
            "kind", kind, "one whose library the application includes, " + kinds()));
  }

  private static Map<String, Object> row(Group group) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("name", group.name());
    if (!group.state().isEmpty()) {
      row.put("state", group.state());
    }
    row.putAll(group.counts());
    group.oldestWaiting().ifPresent(since -> row.put("oldestWaiting", seconds(since)));
    group.note().ifPresent(note -> row.put("note", note));
    row.put("actions", group.actions());
    return row;
  }

  private Page items(Request request) {
    Selection wanted = selectionOf(request);
    String cursor = request.optional("from").orElse(null);
    QueryPage<Item> page = wanted.cause().isEmpty()
        ? catalogOf(request).items(wanted.queue(), wanted.status(), cursor, limitOf(request))
        : queuesOf(request).items(wanted, cursor, limitOf(request));
    return new Page(
        page.rows().stream()
            .map(item -> new Item(
                item.id(),
                item.child(),
                item.status(),
                seconds(item.time()),
                item.actions(),
                item.detail()))
            .toList(),
        page.next().isPresent(),
        page.next());
  }

  private static int limitOf(Request request) {
    int limit = request.limit();
    if (limit == 0) {
      throw AdminLog.LOG.invalid("limit", "0", "a whole number from 1 to " + Request.MAX_LIMIT);
    }
    return limit;
  }

  private static Instant seconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
