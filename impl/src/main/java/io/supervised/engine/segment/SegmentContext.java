package io.supervised.engine.segment;

import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;

/** The services that a {@link SegmentSupervisor} needs from the rest of the node. */
public record SegmentContext(
    SegmentStorage storage, SegmentChildren children, SegmentEnvironment node) {

  /**
   * The effective specification of a child. For a declared child, this is its bean's current declaration with the
   * constraint that the child has been given since.
   */
  StoredSpec effectiveSpec(String child, DesiredState.Started started) {
    StoredSpec stored = started.spec();
    return started.operation().equals(DesiredState.NO_OPERATION)
        ? node.declared(child)
            .map(known -> known.spec().constrained(stored.constraint()))
            .orElse(stored)
        : stored;
  }
}
