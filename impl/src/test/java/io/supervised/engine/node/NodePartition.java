package io.supervised.engine.node;

import io.supervised.engine.cluster.GridPartitions;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.ChildRegistry;
import java.util.List;

/** A network partition between one node and all others. */
public final class NodePartition {

  private final NodeWiring parts;
  private final List<Member> others;

  public NodePartition(Node node) {
    parts = node.parts;
    others = parts.loop.otherMembers();
    parts.connections.network().silence(true);
    parts.connections.cluster().isolate();
  }

  /** Lets the others prove that the node has died, while the ports of its data grid accept connections, as if another process had taken them. */
  public static void dieWithOpenGridPorts(Node node) throws Exception {
    GridPartitions.silence(node.parts.connections.cluster());
    node.parts.connections.network().close();
  }

  /** See {@link GridPartitions#ignoreNextLeave}. */
  public static void ignoreNextLeave(Node coordinator) {
    GridPartitions.ignoreNextLeave(coordinator.parts.connections.cluster());
  }

  /** See {@link GridPartitions#freezeTopology}. Returns the node's registry. */
  public static ChildRegistry freezeTopology(Node node) {
    GridPartitions.freezeTopology(node.parts.connections.cluster());
    return node.parts.hosting.registry;
  }

  /** See {@link GridPartitions#pause}. */
  public static Runnable pauseGrid(Node node) throws Exception {
    return GridPartitions.pause(node.parts.connections.cluster());
  }

  /** See {@link GridPartitions#awaitOwners}. */
  public static void awaitOwners(Node node, int owners) {
    GridPartitions.awaitOwners(node.parts.connections.cluster(), owners);
  }

  public void heal() {
    parts.connections.network().silence(false);
    parts.connections.cluster().rejoin(others);
  }
}
