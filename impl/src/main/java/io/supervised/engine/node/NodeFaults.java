package io.supervised.engine.node;

import java.time.Duration;

/** Simulates process and network failures for a node that shares its JVM with others. */
public final class NodeFaults {

  private NodeFaults() {}

  /** Closes the node's sockets while it keeps running, so that no traffic passes in either direction. */
  public static void closeSockets(Node node) {
    node.parts.connections.network().close();
    node.parts.connections.cluster().simulateCrash();
  }

  /** Simulates a pulled cable: no traffic passes, but the sockets stay open, so the others cannot prove that the node is dead. */
  public static void silence(Node node) {
    node.parts.connections.network().silence(true);
    node.parts.connections.cluster().simulateCrash();
  }

  /** Silences the node and freezes its clock. Its code continues like a thread that was paused just before it acts. */
  public static void pause(Node node) {
    node.parts.clock.freeze();
    silence(node);
  }

  /** Makes the node look like a killed process to the others. No new work starts, and its children are stopped afterwards. */
  public static void crash(Node node) {
    node.parts.gate.close();
    // The sockets close one by one. A data grid that still answered the probe that follows the
    // proof of death would stay in the view of the others.
    node.parts.connections.cluster().isolate();
    closeSockets(node);
    node.leaveSequence().stopChildren();
    node.close();
  }

  /** Stops notifying observers and calling lifecycle callbacks. Returns the action that destroys the instances of stopped children. */
  public static Runnable suspendCallbacks(Node node) {
    node.parts.events.close();
    return node.parts.host.suspendCallbacks();
  }

  public static void evictFromGrid(Node node, Duration age) {
    node.parts.segments.maintenance().evictFromGrid(age);
  }

  public static long passivatedInGrid(Node node) {
    return node.parts.registry.listings().forEachResident((key, entry) -> {});
  }
}
