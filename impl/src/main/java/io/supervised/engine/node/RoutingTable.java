package io.supervised.engine.node;

import io.supervised.Caller;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.engine.call.ChildLocations;
import io.supervised.engine.call.LocalChildren;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.watch.StateVersion;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.SegmentHint;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the name in a call: to a node according to the state of the protocol, and on this node to a running child or the registrar of a
 * segment.
 *
 * @param services wraps a registrar, to answer further calls under its name
 */
record RoutingTable(NodeWiring parts, UnaryOperator<Callee> services, VersionReader versions)
    implements ChildLocations, LocalChildren {

  @Override
  public NodeId self() {
    return parts.loop.state().self().id();
  }

  @Override
  public List<NodeId> members() {
    return parts.loop.state().members().stream().map(Member::id).toList();
  }

  @Override
  public @Nullable NodeId hostOf(String child) {
    boolean registrar = RegistrarNames.isRegistrar(child);
    String node = registrar ? RegistrarNames.node(child) : parts.names.nodeIn(child);
    if (node != null) {
      return parts.loop.state().memberNamed(node).map(Member::id).orElse(null);
    }
    int segment = registrar ? RegistrarNames.segment(child) : parts.names.segmentOf(child);
    return parts.loop.state().routes().holder(segment).orElse(null);
  }

  /** Checks the lease last, because this node's view of its segments is accurate only while the lease is valid. */
  @Override
  public boolean isKnownAbsent(String child) {
    return !RegistrarNames.isRegistrar(child)
        && parts.segments.lacks(child)
        && parts.gate.isValid();
  }

  @Override
  public boolean startsOnDemand(String child, Predicate<Class<?>> called) {
    return !RegistrarNames.isRegistrar(child) && parts.onDemand.begin(child, called);
  }

  @Override
  public Optional<Class<?>> passivatedType(String child) {
    return isKnownAbsent(child)
        ? parts.onDemand.passivatedBean(child).map(SupervisedBean::type)
        : Optional.empty();
  }

  /** While the database has lost rows, each attempt counts as failed, so that a caller does not wait for its deadline. */
  @Override
  public Optional<StartFailure> startFailure(String child) {
    return parts
        .registry
        .archive()
        .flatMap(ArchiveReader::loss)
        .filter(
            lost -> !RegistrarNames.isRegistrar(child) && parts.segments.dependsOnArchive(child))
        .map(lost -> new StartFailure(true, Long.toHexString(System.nanoTime()), lost))
        .or(() -> parts.host.problems().startFailure(child));
  }

  @Override
  public Optional<String> givenUpReason(String child) {
    return RegistrarNames.isRegistrar(child)
        ? Optional.empty()
        : parts.segments.givenUpReason(child).filter(reason -> parts.gate.isValid());
  }

  @Override
  public Optional<String> remoteLocation(String child) {
    return parts
        .names
        .placed()
        .of(child)
        .filter(known -> !isMine(known.segment()))
        .map(SegmentHint::text);
  }

  private boolean isMine(int segment) {
    State now = parts.loop.state();
    return now.routes().holder(segment).filter(now.self().id()::equals).isPresent();
  }

  @Override
  public void recordLocation(String child, String where) {
    parts.names.placed().learn(child, SegmentHint.read(where));
  }

  @Override
  public void forgetLocation(String child) {
    parts.names.placed().forget(child);
  }

  @Override
  public boolean hasLostQuorum() {
    return parts.loop.state().hasLostQuorum();
  }

  @Override
  public @Nullable UUID addressOf(NodeId node) {
    return parts.loop.state().member(node).map(Member::data).orElse(null);
  }

  @Override
  public String nameOf(NodeId node) {
    return parts
        .loop
        .state()
        .member(node)
        .map(Member::name)
        .orElseGet(() -> parts.knownNodes.nameOf(node));
  }

  @Override
  public Caller callerOf(NodeId node) {
    return new Caller(
        new ClusterNode(nameOf(node), node.incarnation()),
        parts.connections.network().certificateOf(node));
  }

  @Override
  public @Nullable Callee find(String called) {
    if (lacksReplica(called)) {
      return null;
    }
    if (!RegistrarNames.isRegistrar(called)) {
      return parts.host.callee(called);
    }
    Callee registrar = registrar(called);
    return registrar == null ? null : services.apply(registrar);
  }

  private @Nullable Callee registrar(String called) {
    String targetNode = RegistrarNames.node(called);
    if (targetNode == null) {
      return parts.segments.registrar(RegistrarNames.segment(called));
    }
    return targetNode.equals(parts.name) ? parts.segments.registrar(HeldSegments.LOCAL) : null;
  }

  @Override
  public boolean awaitsStore(String name) {
    return parts.host.isStoreRefusing()
        && !RegistrarNames.isRegistrar(name)
        && (parts.segments.lacks(name)
            || parts
                .segments
                .entry(name)
                .flatMap(ChildEntry::child)
                .filter(child -> child.state() == ChildState.STARTING)
                .isPresent());
  }

  @Override
  public boolean isAboutToStart(String name) {
    return !RegistrarNames.isRegistrar(name) && parts.segments.isAboutToStart(name);
  }

  @Override
  public boolean lacksReplica(String name) {
    return parts.segments.lacksReplica(name);
  }

  @Override
  public Optional<ChildHost> host() {
    return Optional.of(parts.host);
  }

  @Override
  public CompletionStage<Optional<StateVersion>> versionOf(String name) {
    return versions.versionOf(name);
  }
}
