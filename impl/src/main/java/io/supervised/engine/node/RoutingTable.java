package io.supervised.engine.node;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.engine.call.ChildLocations;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.Member;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.State;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.SegmentHint;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.directory.KnownNodes;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Routes calls according to the state of the protocol.
 *
 * @param lacks whether a child is known not to exist
 * @param demand starts children that are called
 * @param givenUpReason the reason why a child was given up, if it was
 * @param certificates the certificate names with which nodes have authenticated
 */
record RoutingTable(
    Supplier<State> state,
    ChildNames names,
    KnownNodes known,
    Predicate<String> lacks,
    Supplier<OnDemandChildren> demand,
    Function<String, Optional<String>> givenUpReason,
    Function<String, Optional<StartFailure>> failures,
    Function<NodeId, Optional<String>> certificates)
    implements ChildLocations {

  @Override
  public NodeId self() {
    return state.get().self().id();
  }

  @Override
  public List<NodeId> members() {
    return state.get().members().stream().map(Member::id).toList();
  }

  @Override
  public @Nullable NodeId hostOf(String child) {
    boolean registrar = RegistrarNames.isRegistrar(child);
    String node = registrar ? RegistrarNames.node(child) : names.nodeIn(child);
    if (node != null) {
      return state.get().memberNamed(node).map(Member::id).orElse(null);
    }
    int segment = registrar ? RegistrarNames.segment(child) : names.segmentOf(child);
    return state.get().routes().holder(segment).orElse(null);
  }

  @Override
  public boolean isKnownAbsent(String child) {
    return !RegistrarNames.isRegistrar(child) && lacks.test(child);
  }

  @Override
  public boolean startsOnDemand(String child, Predicate<Class<?>> called) {
    return !RegistrarNames.isRegistrar(child) && demand.get().begin(child, called);
  }

  @Override
  public Optional<Class<?>> passivatedType(String child) {
    return isKnownAbsent(child)
        ? demand.get().passivatedBean(child).map(SupervisedBean::type)
        : Optional.empty();
  }

  @Override
  public Optional<StartFailure> startFailure(String child) {
    return failures.apply(child);
  }

  @Override
  public Optional<String> givenUpReason(String child) {
    return RegistrarNames.isRegistrar(child) ? Optional.empty() : givenUpReason.apply(child);
  }

  @Override
  public Optional<String> remoteLocation(String child) {
    return names
        .placed()
        .of(child)
        .filter(known -> !isMine(known.segment()))
        .map(SegmentHint::text);
  }

  private boolean isMine(int segment) {
    State now = state.get();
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
    return state.get().hasLostQuorum();
  }

  @Override
  public @Nullable UUID addressOf(NodeId node) {
    return state.get().member(node).map(Member::data).orElse(null);
  }

  @Override
  public String nameOf(NodeId node) {
    return state.get().member(node).map(Member::name).orElseGet(() -> known.nameOf(node));
  }

  @Override
  public Caller callerOf(NodeId node) {
    return new Caller(new ClusterNode(nameOf(node), node.incarnation()), certificates.apply(node));
  }
}
