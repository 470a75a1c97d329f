package io.supervised.engine.core;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;

/** Stands in for the registry where a test simulates no entries, so that no copy can be behind another. */
public final class EmptyRegistry {

  private static final Epoch LAST = new Epoch(Long.MAX_VALUE, NodeId.LOWEST);

  private EmptyRegistry() {}

  public static State verify(State state) {
    return state.withCopyVerifiedUpTo(LAST);
  }
}
