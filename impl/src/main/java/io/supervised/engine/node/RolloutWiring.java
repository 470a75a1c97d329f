package io.supervised.engine.node;

import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.command.BeanComparison;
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
    BeanComparison beans = new BeanComparison(node.configuration.cluster().name());
    StrayChildMover strays =
        new StrayChildMover(own, node.loop::state, ChildNames.withoutPerNodeChildren(declared));
    node.lifecycle.everyWhile(strays::beansDiffer, StrayChildMover.INTERVAL, () -> {
      beans.check(node.loop.state());
      strays.check(move -> node.segments
          .inventory()
          .forEachWithoutBean(child -> internal.execute(() -> move.accept(child))));
    });

    UnclaimedStates unclaimed = new UnclaimedStates(node.loop::state, node.lookup);
    node.lifecycle.everyBlocking(UnclaimedStates.INTERVAL, unclaimed::check);
    node.lifecycle.reports(unclaimed::problems);
  }
}
