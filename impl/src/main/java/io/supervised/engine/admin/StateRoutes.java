package io.supervised.engine.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.http.Routes;
import io.supervised.engine.operator.ClusterOperator;
import java.io.IOException;
import java.util.Map;

/**
 * The routes that read and replace one child's state. Both require the token, so both are logged.
 *
 * @param maxStateBytes the limit for a serialized state
 */
public record StateRoutes(ClusterOperator cluster, int maxStateBytes) {

  /** Field names and indentation make a document much larger than its state. */
  private static final long EXPANSION = 64;

  private static final int HARD_LIMIT = 512 << 20;

  public void addTo(Routes routes) {
    for (String child : AdminRoutes.CHILD_PATHS) {
      routes.get(child + "/state", Permission.TOKEN, this::read, "name");
      routes.post(child + "/state", this::replace, "name", "revision");
    }
  }

  private Response read(Request request) throws IOException {
    String child = request.required("name");
    byte[] file = StateFile.write(child, cluster.readState(child)).getBytes(UTF_8);
    return Response.stream("application/json; charset=utf-8", out -> out.write(file));
  }

  private Response replace(Request request) throws IOException {
    String child = request.required("name");
    int limit = (int) Math.min(EXPANSION * maxStateBytes, HARD_LIMIT);
    byte[] file = request.body().readNBytes(limit + 1);
    if (file.length > limit) {
      throw AdminLog.LOG.invalidStateFile("it is larger than " + limit + " bytes");
    }
    cluster.replaceState(child, StateFile.read(file, request.optional("revision")));
    return Response.of(Map.of("done", true));
  }
}
