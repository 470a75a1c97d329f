package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.operator.LockTable;
import io.supervised.engine.admin.operator.LockTable.HeldLock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The routes that show held locks and release one by force. */
public final class LockRoutes {

  private LockRoutes() {}

  public static void addTo(AdminRouteTable routes, LockTable locks) {
    routes.get("/api/locks", Permission.READ, request -> list(locks.held()));
    routes.get(
        "/api/locks/{name}",
        Permission.READ,
        request -> list(locks.find(request.required("name")).stream().toList()));
    routes.post(
        "/api/locks/{name}/release",
        request -> Response.of(Map.of(
            "released", List.of(row(locks.release(request.required("name"), fence(request)))))),
        "fence");
  }

  /** The fields that {@code explain} adds for the child of a held lock. */
  public static Map<String, Object> explain(LockTable locks, String child) {
    return Optional.of(child)
        .filter(name -> name.startsWith(LockTable.PREFIX) && locks.bean().isPresent())
        .flatMap(name -> locks.find(name.substring(LockTable.PREFIX.length())))
        .map(lock -> Map.<String, Object>of("lock", row(lock)))
        .orElse(Map.of());
  }

  private static OptionalLong fence(Request request) {
    Optional<String> given = request.optional("fence");
    if (given.isPresent() && !given.get().matches("[1-9]\\d{0,17}")) {
      throw AdminLog.LOG.invalidParameter("fence", given.get(), "a positive number");
    }
    return given.stream().mapToLong(Long::parseLong).findFirst();
  }

  private static Response list(List<HeldLock> held) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("held", held.size());
    fields.put("locks", held.stream().map(LockRoutes::row).toList());
    return Response.of(fields);
  }

  private static Map<String, Object> row(HeldLock lock) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("name", lock.name());
    row.put("fence", lock.fence());
    row.put("node", lock.node().name());
    lock.owner().ifPresent(owner -> row.put("owner", owner));
    lock.since().ifPresent(since -> {
      row.put("since", since.toString());
      row.put("seconds", Math.max(0, Duration.between(since, Instant.now()).toSeconds()));
    });
    return row;
  }
}
