package io.supervised.engine.admin;

import io.supervised.engine.admin.backup.BackupContext;
import io.supervised.engine.admin.backup.ClusterBackup;
import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.admin.backup.RestoreResult;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Response;
import java.util.LinkedHashMap;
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
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("restored", result.restored());
    fields.put("skipped", result.skipped());
    fields.put(
        "warnings",
        result.warnings().stream().map(text -> Map.of("message", text)).toList());
    return Response.of(fields);
  }

  private static Response progress(OptionalInt percent) {
    return Response.of(
        percent.isPresent() ? Map.of("percent", percent.getAsInt()) : Map.of("running", false));
  }
}
