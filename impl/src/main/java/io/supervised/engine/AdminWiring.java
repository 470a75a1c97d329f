package io.supervised.engine;

import io.supervised.engine.admin.AdminContext;
import io.supervised.engine.admin.AdminRoutes;
import io.supervised.engine.admin.BackupRoutes;
import io.supervised.engine.admin.DeliveryRoutes;
import io.supervised.engine.admin.FormatReport;
import io.supervised.engine.admin.LockRoutes;
import io.supervised.engine.admin.LossRoute;
import io.supervised.engine.admin.MetricRoutes;
import io.supervised.engine.admin.OperableRoutes;
import io.supervised.engine.admin.RecentEvents;
import io.supervised.engine.admin.StateRoutes;
import io.supervised.engine.admin.TimerRoutes;
import io.supervised.engine.admin.UnitRoutes;
import io.supervised.engine.admin.WorkRoutes;
import io.supervised.engine.admin.entity.EntityQueryRoute;
import io.supervised.engine.admin.entity.EntityRoutes;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.admin.operator.ClusterUnits;
import io.supervised.engine.admin.operator.LibraryRules;
import io.supervised.engine.admin.operator.LocalOperator;
import io.supervised.engine.admin.operator.ReplicatedStates;
import io.supervised.engine.admin.operator.WorkCatalogs;
import io.supervised.engine.child.metrics.ClusterHistory;
import io.supervised.engine.feature.outbox.NodeOutbox;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.node.event.NodeHealth;
import io.supervised.engine.node.health.NodeMonitor;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.segment.directory.SupervisorScope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Connects the routes of the admin endpoint to the running node. */
final class AdminWiring {

  private AdminWiring() {}

  static AdminRouteTable routes(
      NodePlan plan,
      Node node,
      LocalOperator local,
      NodeSlot slot,
      RecentEvents events,
      NodeMeters meters,
      WorkCatalogs catalogs,
      Supplier<NodeHealth> health) {
    Configuration configuration = plan.configuration();
    ScopedSupervisor supervisor =
        new ScopedSupervisor(SupervisorScope.unnamed(Set.of()), slot, Optional.empty());
    NodeMonitor monitor = node.monitor();
    NodeWiring parts = node.parts();
    ClusterOperator operator =
        new ClusterOperator(local, parts.routing.survey, parts.hosting.names, parts.hosting.lookup);
    Supplier<FormatReport> formats =
        () -> FormatReport.of(parts.formats, parts.loop.state().members());
    AdminContext context = new AdminContext(
        configuration.cluster().name(),
        supervisor,
        parts.hosting.directory.passivated(),
        monitor,
        operator::activity,
        events,
        health,
        configuration.admin().configured(),
        formats,
        meters::lastBackup,
        () -> operator.stuckRuns(1).stream().findFirst());
    local.onAction(events::acted);
    LockRoutes locks = new LockRoutes(
        catalogs.locks(),
        new ReplicatedStates(plan.beans(), parts.hosting.lookup, parts.children.stateCodec));
    TimerRoutes timers = new TimerRoutes(operator);
    EntityRoutes entities = new EntityRoutes(
        parts.hosting.directory,
        supervisor,
        supervisor::forceTermination,
        plan.beans(),
        configuration.supervisors().keySet());
    OperableRoutes operables =
        new OperableRoutes(supervisor, plan.beans(), catalogs.all(), operator);
    LibraryRules libraries = new LibraryRules(plan.beans());
    record Details(
        Optional<?> lock,
        List<?> jobs,
        Optional<?> didYouMean,
        Optional<?> operable,
        Optional<?> item,
        Optional<String> terminationWarning) {}
    AdminRouteTable routes = AdminRoutes.of(
        context,
        supervisor::forceTermination,
        libraries,
        child -> new Details(
            locks.explain(child),
            timers.of(child),
            entities
                .withId(child)
                .filter(_ -> operables.item(child).isEmpty())
                .map(names -> Stream.concat(names.stream(), operables.itemsWithId(child).stream())
                    .toList()),
            Optional.of(true).filter(yes -> operables.isOperable(child)),
            operables.item(child).map(found -> true),
            libraries.terminationWarning(child)));
    timers.addTo(routes);
    operables.addTo(routes);
    new WorkRoutes(catalogs.all(), operator).addTo(routes);
    new DeliveryRoutes(operator, libraries, configuration.cluster().segments()).addTo(routes);
    new MetricRoutes(operator, monitor, formats, new ClusterHistory()).addTo(routes);
    new StateRoutes(operator, configuration.supervision().maxState()).addTo(routes);
    new UnitRoutes(new ClusterUnits(operator)).addTo(routes);
    entities.addTo(routes);
    new EntityQueryRoute(configuration, plan.beans(), slot.features().queries).addTo(routes);
    locks.addTo(routes);
    routes.post(
        "/api/accept-loss", new LossRoute(configuration.cluster(), node::lostSegments), "dry-run");
    BackupRoutes.addTo(
        routes,
        MaintenanceWiring.backups(parts),
        () -> slot.features().outbox.flatMap(NodeOutbox::handOverAll));
    return routes;
  }
}
