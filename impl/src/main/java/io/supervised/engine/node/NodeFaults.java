package io.supervised.engine.node;

/** What can happen to a process or its network, for a node that shares its JVM with others. */
public final class NodeFaults {

  private NodeFaults() {}

  /** The node goes on, but its sockets are closed: nothing of it reaches the others any more, and nothing of theirs this node. */
  public static void cutOff(Node node) {
    node.parts.open.network().close();
    node.parts.open.cluster().cut();
  }

  /** The same as behind a pulled cable: its sockets stay open, so that nothing says that it is dead. */
  public static void silence(Node node) {
    node.parts.open.network().silence();
    node.parts.open.cluster().cut();
  }

  /** The node is silent, and no time passes there: what runs on it goes on as a thread does that was stopped right before it acts. */
  public static void pause(Node node) {
    node.parts.clock.stop();
    silence(node);
  }

  /** The node ends as a killed process would, as far as the others can see: nothing begins any more; here the children are stopped afterwards. */
  public static void crash(Node node) {
    node.parts.gate.close();
    cutOff(node);
    node.leaving().stopChildren();
    node.close();
  }

  /** Stops notifying observers and calling lifecycle callbacks. Returns the action that destroys the instances of stopped children. */
  public static Runnable suspendCallbacks(Node node) {
    node.parts.events.close();
    return node.parts.host.suspendCallbacks();
  }
}
