package io.supervised.engine.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.SerializationException;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.operator.JsonState;
import io.supervised.engine.operator.StateChanges;
import java.io.IOException;
import java.util.List;

/**
 * The routes that read and replace one child's state. Both require the token, so both are logged.
 *
 * @param maxStateBytes the limit for a serialized state
 */
public record StateRoutes(ClusterOperator cluster, int maxStateBytes) {

  public void addTo(AdminRouteTable routes) {
    for (String child : AdminRoutes.CHILD_PATHS) {
      routes.get(child + "/state", Permission.TOKEN, this::read, "name");
      routes.post(child + "/state", this::replace, "name", "revision", "dry-run");
    }
  }

  private Response read(Request request) throws IOException {
    String child = request.required("name");
    JsonState state = cluster.askHolder(child, (node, segment) -> node.readState(segment, child));
    byte[] file = StateFile.write(child, state).getBytes(UTF_8);
    return Response.stream("application/json; charset=utf-8", out -> out.write(file));
  }

  private Response replace(Request request) throws IOException {
    String child = request.required("name");
    boolean dryRun = request.isSet("dry-run");
    JsonState document =
        StateFile.read(request.body(), request.optional("revision"), maxStateBytes);
    record Changed(boolean done, int changed, List<StateChanges.Change> changes) {}
    StateChanges changes = send(child, document, dryRun);
    if (!dryRun) {
      cluster.recordAction(child, "replace the state");
    }
    return Response.of(new Changed(!dryRun, changes.total(), changes.first()));
  }

  private StateChanges send(String child, JsonState document, boolean dryRun) {
    try {
      return cluster.askHolder(
          child, (node, segment) -> node.editState(segment, child, document, dryRun));
    } catch (SerializationException refused) {
      throw AdminLog.LOG.invalidStateFile(String.valueOf(refused.getMessage()));
    }
  }
}
