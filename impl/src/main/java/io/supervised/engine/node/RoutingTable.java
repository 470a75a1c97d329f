package io.supervised.engine.node;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.peer.PeerNetwork;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.loop.LeaseGate;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.SegmentHint;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.directory.KnownNodes;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import io.supervised.engine.segment.placement.AddedChildren;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the name in a call to a node, according to the state of the protocol and to this node's segments.
 *
 * @param onDemand is created later, because it makes calls
 */
record RoutingTable(
    EventLoop loop,
    ChildNames names,
    SegmentHost segments,
    ChildRegistry registry,
    ChildHost host,
    PeerNetwork network,
    Supplier<OnDemandChildren> onDemand,
    AddedChildren added,
    LeaseGate gate,
    KnownNodes knownNodes,
    FormatGate formats)
    implements ChildLocations {

  @Override
  public NodeId self() {
    return loop.state().self().id();
  }

  @Override
  public List<NodeId> members() {
    return loop.state().members().stream().map(Member::id).toList();
  }

  @Override
  public @Nullable NodeId hostOf(String child) {
    boolean registrar = RegistrarNames.isRegistrar(child);
    String node = registrar ? RegistrarNames.node(child) : names.nodeIn(child);
    if (node != null) {
      return loop.state().memberNamed(node).map(Member::id).orElse(null);
    }
    int segment = registrar ? RegistrarNames.segment(child) : names.segmentOf(child);
    return loop.state().routes().holder(segment).orElse(null);
  }

  /** Checks the lease last, because this node's view of its segments is accurate only while the lease is valid. */
  @Override
  public boolean isKnownAbsent(String child) {
    return !RegistrarNames.isRegistrar(child) && segments.lacks(child) && gate.isValid();
  }

  @Override
  public boolean confirmAbsence(String child) {
    return segments.confirmAbsence(child);
  }

  @Override
  public boolean startsOnDemand(String child, Predicate<Class<?>> called, boolean inUnit) {
    return !RegistrarNames.isRegistrar(child) && onDemand.get().begin(child, called, inUnit);
  }

  @Override
  public boolean mayBeUnstarted(String child) {
    return added.mayBeUnstarted(child, loop.state().members());
  }

  @Override
  public Optional<Class<?>> passivatedType(String child) {
    return isKnownAbsent(child)
        ? onDemand.get().passivatedBean(child).map(SupervisedBean::type)
        : Optional.empty();
  }

  /** While the database has lost rows, each attempt counts as failed, so that a caller does not wait for its deadline. */
  @Override
  public Optional<StartFailure> startFailure(String child) {
    return registry
        .archive()
        .flatMap(ArchiveReader::loss)
        .filter(lost -> !RegistrarNames.isRegistrar(child) && segments.dependsOnArchive(child))
        .map(lost -> new StartFailure(
            true, Long.toHexString(System.nanoTime()), FailureReason.LOST_ROW, lost))
        .or(() -> host.problems().startFailure(child));
  }

  @Override
  public Optional<String> givenUpReason(String child) {
    return RegistrarNames.isRegistrar(child)
        ? Optional.empty()
        : segments.givenUpReason(child).filter(reason -> gate.isValid());
  }

  @Override
  public Optional<String> remoteLocation(String child) {
    int segment = segments.table().segmentOf(child); // first, because it corrects the hint
    return names.placed().of(child).filter(known -> !isMine(segment)).map(SegmentHint::text);
  }

  private boolean isMine(int segment) {
    State now = loop.state();
    return now.routes().holder(segment).filter(now.self().id()::equals).isPresent();
  }

  @Override
  public void recordLocation(String child, String where) {
    names.placed().learn(child, SegmentHint.read(where));
  }

  @Override
  public void forgetLocation(String child) {
    names.placed().forget(child);
  }

  @Override
  public boolean hasLostQuorum() {
    return loop.state().hasLostQuorum();
  }

  @Override
  public @Nullable UUID addressOf(NodeId node) {
    return loop.state().member(node).map(Member::data).orElse(null);
  }

  @Override
  public String nameOf(NodeId node) {
    return loop.state().member(node).map(Member::name).orElseGet(() -> knownNodes.nameOf(node));
  }

  @Override
  public Caller callerOf(NodeId node) {
    return new Caller(
        new ClusterNode(nameOf(node), node.incarnation()), network.certificateOf(node));
  }
}
