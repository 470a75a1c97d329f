package io.supervised.engine.admin;

import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.http.Route;
import io.supervised.engine.node.event.NodeHealth;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Answers a health probe with a status alone, so it needs no token. */
record ProbeRoute(Supplier<NodeHealth> health) implements Route {

  private static final Map<String, Predicate<NodeHealth>> PROBES =
      Map.of("started", NodeHealth::started, "ready", NodeHealth::ready, "live", NodeHealth::live);

  @Override
  public Response handle(Request request) {
    Predicate<NodeHealth> probe = PROBES.get(request.required("probe"));
    if (probe == null) {
      return Response.empty(404);
    }
    return Response.empty(probe.test(health.get()) ? 200 : 503);
  }
}
