package io.supervised.engine;

import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodeFaults;
import java.util.function.Consumer;

/** What can happen to a node besides an orderly end, for tests that have several in one JVM. The node does not come back from any of it. */
public final class FaultInjection {

  private FaultInjection() {}

  /** The node ends without a farewell, as its peers would see that of a killed process. Returns once what ran on it has stopped. */
  public static void crash(ClusterSupervisor supervisor) {
    synchronized (supervisor) { // as it starts and closes
      inject(supervisor, NodeFaults::crash);
      supervisor.slot.set(null);
    }
  }

  /**
   * As {@link #crash}, but without lifecycle callbacks and events on the node.
   *
   * @return the action that destroys the instances of its children, to release their resources after a test
   */
  public static Runnable kill(ClusterSupervisor supervisor) {
    Runnable cleanup =
        supervisor.slot.present().map(NodeFaults::suspendCallbacks).orElse(() -> {});
    crash(supervisor);
    return cleanup;
  }

  /** From now on the node and the others hear nothing of each other, and neither side can know what has become of the other. */
  public static void cutOff(ClusterSupervisor supervisor) {
    inject(supervisor, NodeFaults::silence);
  }

  /** The same, and no time passes on the node: it takes its lease for valid, whatever others do meanwhile. */
  public static void pause(ClusterSupervisor supervisor) {
    inject(supervisor, NodeFaults::pause);
  }

  private static void inject(ClusterSupervisor supervisor, Consumer<Node> fault) {
    supervisor.slot.present().ifPresent(fault);
  }
}
