package io.supervised.engine.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.SerializationException;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.operator.JsonState;
import io.supervised.engine.operator.StateChanges;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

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
    byte[] file = StateFile.write(child, cluster.readState(child)).getBytes(UTF_8);
    return Response.stream("application/json; charset=utf-8", out -> out.write(file));
  }

  private Response replace(Request request) throws IOException {
    String child = request.required("name");
    boolean dryRun = request.isSet("dry-run");
    JsonState document =
        StateFile.read(request.body(), request.optional("revision"), maxStateBytes);
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("done", !dryRun);
    send(child, document, dryRun)
        .ifPresentOrElse(
            changes -> {
              answer.put("changed", changes.total());
              answer.put(
                  "changes", changes.first().stream().map(StateRoutes::row).toList());
            },
            () -> answer.put("warning", AdminLog.LOG.changesUnknown(child)));
    return Response.of(answer);
  }

  private Optional<StateChanges> send(String child, JsonState document, boolean dryRun) {
    try {
      return cluster.replaceState(child, document, dryRun);
    } catch (SerializationException refused) {
      throw AdminLog.LOG.invalidStateFile(String.valueOf(refused.getMessage()));
    }
  }

  private static Map<String, Object> row(StateChanges.Change change) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("field", change.field());
    row.put("from", change.from());
    row.put("to", change.to());
    return row;
  }
}
