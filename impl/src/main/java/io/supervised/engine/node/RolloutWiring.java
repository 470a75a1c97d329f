package io.supervised.engine.node;

import io.supervised.SerializationException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.node.application.ApplicationMarker;
import io.supervised.engine.node.application.MemberComparison;
import io.supervised.engine.node.application.ReleaseHistory;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.ClusterRollout;
import io.supervised.engine.segment.command.LabelledChildMover;
import io.supervised.engine.segment.command.RolloutEnd;
import io.supervised.engine.segment.command.StrayChildMover;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.placement.AddedChildren;
import io.supervised.engine.segment.placement.UnclaimedStates;
import java.util.List;
import java.util.concurrent.Executor;

/** Connects the components that handle members whose beans or releases differ. */
record RolloutWiring(
    Configuration configuration,
    EventLoop loop,
    FormatGate formats,
    NodeLifecycle lifecycle,
    ChildHost host,
    SegmentHost segments,
    RegistryLookup lookup,
    Codec stateCodec) {

  void install(
      ChildOperations own, List<DeclaredChild> declared, AddedChildren added, Executor internal) {
    ClusterRollout rollout = new ClusterRollout(
        loop::state,
        formats,
        configuration.placement(),
        own,
        internal,
        (one, other) -> ReleaseHistory.in(lookup.registry()).precedes(one, other));
    host.setRollout(rollout);
    stateCodec.carried().enable(rollout::hasSeveralReleases, type -> {
      throw new SerializationException(EvolutionLog.LOG.notCarried(type), type, "value");
    });

    RolloutEnd end = new RolloutEnd(loop::state, configuration.placement(), own, host, internal);
    lifecycle.everyBlocking(
        RolloutEnd.INTERVAL, () -> end.check(segments.inventory()::childrenInGroups));
    recordApplication();
    MemberComparison members = new MemberComparison();
    lifecycle.onJoin(() -> members.check(loop.state()));
    StrayChildMover strays = new StrayChildMover(own, loop::state, declared);
    lifecycle.everyBlockingWhile(strays::beansDiffer, StrayChildMover.INTERVAL, () -> {
      members.check(loop.state());
      strays.check(move -> segments
          .inventory()
          .forEachWithoutBean(child -> internal.execute(() -> move.accept(child))));
      added.check(own.context().directory()::isTerminated);
    });

    LabelledChildMover labelled = new LabelledChildMover(own, loop::state);
    lifecycle.everyBlockingWhile(
        own.context().declaredPlacement()::hasLabelledBeans,
        LabelledChildMover.INTERVAL,
        () -> labelled.check(segments.inventory()::wanted));
    lifecycle.reports(labelled::problems);

    UnclaimedStates unclaimed = new UnclaimedStates(
        loop::state, lookup, BeanNames.removed(segments.beans().values()));
    lifecycle.everyBlocking(UnclaimedStates.INTERVAL, unclaimed::check);
    lifecycle.reports(unclaimed::problems);
  }

  /** Only a node with the default name reads the marker, and with a list of eligible nodes this one may be a client. */
  private void recordApplication() {
    if (configuration.hasDefaultClusterName()
        && configuration.placement().eligible().isEmpty()
        && configuration.cluster().store().isPresent()) {
      ApplicationMarker marker = new ApplicationMarker(lookup.registry());
      Runnable update = () -> marker.update(loop.state());
      lifecycle.onJoin(update);
      lifecycle.everyBlocking(ApplicationMarker.INTERVAL, update);
    }
  }
}
