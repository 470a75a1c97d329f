package io.supervised.engine.admin;

import io.supervised.engine.admin.backup.BackupContext;
import io.supervised.engine.admin.backup.ClusterBackup;
import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.admin.backup.RestoreResult;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.http.Warning;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The routes for backup and restore. A backup contains all states, so reading one requires the token. */
public final class BackupRoutes {

  private BackupRoutes() {}

  public static void addTo(AdminRouteTable routes, BackupContext node) {
    ClusterRestore restores = new ClusterRestore(node);
    routes.get(
        "/api/backup",
        Permission.TOKEN,
        request ->
            Response.stream("application/octet-stream", ClusterBackup.prepare(node)::writeTo));
    routes.post(
        "/api/restore",
        request -> result(restores.restore(request.body(), request.isSet("replace"))),
        "replace");
    routes.get("/api/restore", Permission.READ, request -> progress(restores.progress()));
  }

  private static Response result(RestoreResult result) {
    record Result(long restored, long skipped, List<Warning> warnings) {}
    return Response.of(
        new Result(result.restored(), result.skipped(), Warning.of(result.warnings())));
  }

  private static Response progress(OptionalInt percent) {
    return Response.of(
        percent.isPresent() ? Map.of("percent", percent.getAsInt()) : Map.of("running", false));
  }
}
