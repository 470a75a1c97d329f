package io.supervised.engine.admin;

import io.supervised.QueryPage;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.spi.WorkCatalog;
import io.supervised.spi.WorkCatalog.Group;
import io.supervised.spi.WorkCatalog.Item;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes that list the work of libraries, such as queues with their jobs. */
public record WorkRoutes(List<WorkCatalog> catalogs) {

  private record Page(List<Item> items, boolean more, Optional<String> next) {}

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/work", request -> Map.of("kinds", kinds()));
    routes.report(
        "/api/work/{kind}",
        request -> catalogOf(request).groups().stream().map(WorkRoutes::row).toList());
    routes.report("/api/work/{kind}/{name}", this::items);
    routes.post("/api/work/{kind}/{name}/{action}", request -> {
      catalogOf(request).perform(request.required("name"), request.required("action"));
      return Response.DONE;
    });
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
    row.put("actions", group.actions());
    return row;
  }

  private Page items(Request request) {
    QueryPage<Item> page = catalogOf(request)
        .items(
            request.required("name"),
            request.required("status"),
            request.optional("from").orElse(null),
            limitOf(request));
    return new Page(
        page.rows().stream()
            .map(item -> new Item(
                item.id(), item.child(), item.status(), seconds(item.time()), item.actions()))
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
