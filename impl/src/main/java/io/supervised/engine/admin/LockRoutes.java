package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.spi.LockCatalog;
import io.supervised.spi.LockCatalog.HeldLock;
import io.supervised.spi.SavedStates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The routes that show the held locks and permits of a {@link LockCatalog}, and release a lock by force. */
public record LockRoutes(Optional<LockCatalog> catalog, SavedStates states) {

  public void addTo(AdminRouteTable routes) {
    routes.report("/api/locks", request -> list(locks().held(states), locks().permits(states)));
    routes.report(
        "/api/locks/{name}",
        request -> list(
            locks().find(states, request.required("name")).stream().toList(),
            locks().permits(states, request.required("name"))));
    routes.post("/api/locks/{name}/release", this::release, "fence");
  }

  /** The row that {@code explain} adds for the child of a held lock. */
  public Optional<?> explain(String child) {
    return catalog
        .flatMap(locks -> locks.lockOf(child).flatMap(name -> locks.find(states, name)))
        .map(LockRoutes::row);
  }

  private Response release(Request request) {
    HeldLock ended = locks().release(states, request.required("name"), fence(request));
    return Response.of(Map.of("released", List.of(row(ended))));
  }

  private LockCatalog locks() {
    return catalog.orElseThrow(() -> AdminLog.LOG.notDeployed("locks"));
  }

  private static OptionalLong fence(Request request) {
    Optional<String> given = request.optional("fence");
    if (given.isPresent() && !given.get().matches("[1-9]\\d{0,17}")) {
      throw AdminLog.LOG.invalidParameter("fence", given.get(), "a positive number");
    }
    return given.stream().mapToLong(Long::parseLong).findFirst();
  }

  private record Report(int held, List<Row> locks, Optional<List<Row>> semaphores) {}

  private static Report list(List<HeldLock> held, List<HeldLock> permits) {
    return new Report(
        held.size(),
        held.stream().map(LockRoutes::row).toList(),
        Optional.of(permits.stream().map(LockRoutes::row).toList())
            .filter(rows -> !rows.isEmpty()));
  }

  private record Row(
      String name,
      long fence,
      String node,
      Optional<String> owner,
      Optional<Instant> since,
      Optional<Long> seconds) {}

  private static Row row(HeldLock lock) {
    Optional<Long> seconds = lock.since()
        .map(since -> Math.max(0, Duration.between(since, Instant.now()).toSeconds()));
    return new Row(
        lock.name(), lock.fence(), lock.node().name(), lock.owner(), lock.since(), seconds);
  }
}
