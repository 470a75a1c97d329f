package io.supervised.engine.node;

import io.supervised.engine.core.Member;
import java.util.List;

/** A network partition between one node and all others. */
public final class NodePartition {

  private final NodeWiring parts;
  private final List<Member> others;

  public NodePartition(Node node) {
    parts = node.parts;
    others = JoinSequence.otherMembers(parts.loop.state());
    parts.connections.network().silence(true);
    parts.connections.cluster().isolate();
  }

  public void heal() {
    parts.connections.network().silence(false);
    parts.connections.cluster().rejoin(others);
  }
}
