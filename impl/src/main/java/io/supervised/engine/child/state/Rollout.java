package io.supervised.engine.child.state;

import io.supervised.engine.base.format.FormatGate;

/** Informs an activation about the releases of the other members. Thread-safe. */
public interface Rollout extends FormatGate {
  /** For a node that knows no other members. */
  Rollout NONE = () -> BASELINE;

  /** Whether a member has the bean with a lower {@code stateVersion}. */
  default boolean hasOlderMember(String bean, int version) {
    return false;
  }

  /** Starts to move a child whose state this node cannot read; false if no other release is left to try. May block. */
  default boolean relocate(String child, String bean, int version) {
    return false;
  }
}
