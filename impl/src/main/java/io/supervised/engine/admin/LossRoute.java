package io.supervised.engine.admin;

import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.http.HttpRoute;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.http.Warning;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.recovery.LostSegments;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.RowLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The route that gives up lost state, or only says what that would mean. */
public record LossRoute(ClusterOptions cluster, Supplier<LostSegments> segments)
    implements HttpRoute {

  private record Report(
      boolean rows,
      int segments,
      boolean dryRun,
      @Inline Optional<RowLoss> loss,
      List<Warning> consequences) {}

  @Override
  public Response handle(Request request) {
    boolean dryRun = request.isSet("dry-run");
    Optional<RowLoss> loss = cluster.store().flatMap(Store::loss);
    boolean rows =
        dryRun ? loss.isPresent() : cluster.store().map(Store::acceptLoss).orElse(false);
    int lost = (dryRun ? segments.get().all() : segments.get().accept()).size();
    List<String> consequences = new ArrayList<>();
    if (rows) {
      consequences.add(AdminLog.LOG.rowsGivenUp());
      loss.map(RowLoss::describe).ifPresent(consequences::add);
    }
    if (lost > 0) {
      consequences.add(AdminLog.LOG.segmentsGivenUp(lost, cluster.segments()));
    }
    if (consequences.isEmpty()) {
      consequences.add(AdminLog.LOG.nothingLost());
    }
    return Response.of(new Report(rows, lost, dryRun, loss, Warning.of(consequences)));
  }
}
