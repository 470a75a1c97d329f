package io.supervised.engine.admin;

import io.supervised.Supervisor;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import java.util.Map;

/** Executes the write requests that map to one method of {@link Supervisor}. */
record AdminActions(Supervisor supervisor) {

  private static final Response DONE = Response.of(Map.of("done", true));

  Response restart(Request request) {
    supervisor.restartChild(request.required("name"));
    return DONE;
  }

  Response terminate(Request request) {
    String child = request.required("name");
    return supervisor.terminateChild(child)
        ? DONE
        : Response.error(404, AdminLog.LOG.unknownChild(child));
  }

  Response move(Request request) {
    supervisor.move(request.required("name"), request.required("node"));
    return DONE;
  }

  Response resume() {
    supervisor.resume();
    return DONE;
  }

  Response rebalance() {
    return Response.of(AdminReports.moves(supervisor.rebalance()));
  }
}
