package io.supervised.engine.admin;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.ClusterUnits;
import io.supervised.engine.child.unit.OpenUnit;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;

/** The routes that list open units of work and force the outcome of one. */
public record UnitRoutes(ClusterUnits units) {

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/units", this::list);
    routes.post(
        "/api/units/{unit}/commit", request -> force(request, true), "confirm", "unverified");
    routes.post(
        "/api/units/{unit}/abort", request -> force(request, false), "confirm", "unverified");
  }

  private record Row(
      String unit, String status, String coordinator, List<String> waitingFor, long seconds) {}

  private Record list(Request request) {
    int limit = request.limit();
    ClusterUnits.Listing listing = units.list(request.optional("unit").orElse(""));
    Collection<List<OpenUnit>> byUnit = listing.open().stream()
        .collect(groupingBy(OpenUnit::id, LinkedHashMap::new, toList()))
        .values();
    record Report(List<String> silentNodes, int open, List<Row> units) {}
    return new Report(
        listing.silentNodes(),
        byUnit.size(),
        byUnit.stream().limit(limit).map(UnitRoutes::row).toList());
  }

  private static Row row(List<OpenUnit> atEntities) {
    OpenUnit oldest = atEntities.get(0);
    return new Row(
        oldest.id().label(),
        atEntities.stream().anyMatch(OpenUnit::committed) ? "committed" : "uncommitted",
        oldest.id().coordinator(),
        atEntities.stream()
            .flatMap(unit -> unit.waitingFor().stream())
            .distinct()
            .sorted()
            .toList(),
        Math.max(0, Duration.between(oldest.since(), Instant.now()).toSeconds()));
  }

  private Response force(Request request, boolean commit) {
    String unit = request.required("unit");
    if (!request.required("confirm").equals(unit)) {
      throw AdminLog.LOG.invalidParameter(
          "confirm", request.required("confirm"), "the id of the unit");
    }
    return Response.of(units.force(unit, commit, request.isSet("unverified")));
  }
}
