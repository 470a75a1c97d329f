package io.supervised.engine.node;

import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.node.application.ApplicationMarker;
import io.supervised.engine.node.application.MemberComparison;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.ClusterRollout;
import io.supervised.engine.segment.command.RolloutEnd;
import io.supervised.engine.segment.command.StrayChildMover;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.placement.UnclaimedStates;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** Connects the components that handle members whose beans or releases differ. */
record RolloutWiring(NodeWiring node) {

  void install(ChildOperations own, Map<Integer, List<DeclaredChild>> declared) {
    Executor internal = node.threads.internalCallbacks();
    ClusterRollout rollout = new ClusterRollout(
        node.loop::state, node.configuration.placement(), own, internal, node.hazards);
    node.host.setRollout(rollout);
    node.stateCodec
        .carried()
        .enable(
            () -> rollout.isForeign(null),
            type -> rollout.reportLoss(EvolutionLog.LOG.notCarried(type), type));

    RolloutEnd end =
        new RolloutEnd(node.loop::state, node.configuration.placement(), own, node.host, internal);
    node.lifecycle.everyBlocking(
        RolloutEnd.INTERVAL, () -> end.check(node.segments.inventory()::childrenInGroups));
    MemberComparison members = compareApplications();
    StrayChildMover strays =
        new StrayChildMover(own, node.loop::state, ChildNames.withoutPerNodeChildren(declared));
    node.lifecycle.everyWhile(strays::beansDiffer, StrayChildMover.INTERVAL, () -> {
      members.check(node.loop.state());
      strays.check(move -> node.segments
          .inventory()
          .forEachWithoutBean(child -> internal.execute(() -> move.accept(child))));
    });

    UnclaimedStates unclaimed = new UnclaimedStates(node.loop::state, node.lookup);
    node.lifecycle.everyBlocking(UnclaimedStates.INTERVAL, unclaimed::check);
    node.lifecycle.reports(unclaimed::problems);
  }

  private MemberComparison compareApplications() {
    // A list of eligible nodes implies clients, which may be other applications.
    boolean deliberate = !node.configuration.hasDefaultClusterName()
        || !node.configuration.placement().eligible().isEmpty();
    MemberComparison members =
        new MemberComparison(node.configuration.cluster().name(), deliberate);
    node.lifecycle.onJoin(() -> members.check(node.loop.state()));
    node.lifecycle.reports(members::problems);
    if (!deliberate && node.configuration.cluster().store().isPresent()) {
      ApplicationMarker marker = new ApplicationMarker(node.registry);
      Runnable check = () -> marker.check(node.loop.state());
      node.lifecycle.onJoin(check);
      node.lifecycle.everyBlocking(ApplicationMarker.INTERVAL, check);
      node.lifecycle.reportsOne(marker::problem);
    }
    return members;
  }
}
