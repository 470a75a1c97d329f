package io.supervised.engine.node;

import io.supervised.engine.call.location.LocalChildren;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the name in a call on this node, to a running child or the registrar of a segment.
 *
 * @param services wraps a registrar, to answer further calls under its name
 */
record LocalCallees(
    String node, ChildHost children, SegmentHost segments, UnaryOperator<Callee> services)
    implements LocalChildren {

  @Override
  public @Nullable Callee find(String called) {
    if (lacksReplica(called)) {
      return null;
    }
    if (!RegistrarNames.isRegistrar(called)) {
      Callee child = children.callee(called);
      if (child == null) {
        segments.preferClaim(called);
      }
      return child;
    }
    Callee registrar = registrar(called);
    return registrar == null ? null : services.apply(registrar);
  }

  private @Nullable Callee registrar(String called) {
    String targetNode = RegistrarNames.node(called);
    if (targetNode == null) {
      return segments.registrar(RegistrarNames.segment(called));
    }
    return targetNode.equals(node) ? segments.registrar(HeldSegments.LOCAL) : null;
  }

  @Override
  public boolean awaitsStore(String name) {
    return children.isStoreRefusing()
        && !RegistrarNames.isRegistrar(name)
        && (segments.lacks(name)
            || segments
                .openFor(name)
                .filter(segment -> segment.isStarting(name))
                .isPresent());
  }

  @Override
  public boolean isAboutToStart(String name) {
    return !RegistrarNames.isRegistrar(name)
        && (segments.isAboutToStart(name) || children.isStartQueued(name));
  }

  @Override
  public boolean isPaused(String name) {
    return segments.pause().refusesCallsTo(name);
  }

  @Override
  public boolean lacksReplica(String name) {
    return segments.lacksReplica(name);
  }

  @Override
  public Optional<ChildHost> host() {
    return Optional.of(children);
  }
}
