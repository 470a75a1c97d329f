package io.supervised.engine;

import io.supervised.engine.node.Node;
import io.supervised.engine.node.probe.NodeFaults;
import java.util.Optional;

/** Injects failures into a node, for tests that run several nodes in one JVM. The node does not recover from a crash, a partition or a pause. */
public final class FaultInjection {

  private FaultInjection() {}

  /** Stops the node without a farewell, so that its peers see a killed process. Returns once its children have stopped. */
  public static void crash(ClusterSupervisor supervisor) {
    synchronized (supervisor) { // the lock of start and close
      supervisor.slot.current().ifPresent(Node::crash);
      supervisor.slot.set(null);
    }
  }

  /**
   * As {@link #crash}, but without lifecycle callbacks and events on the node.
   *
   * @return the action that destroys the instances of its children, to release their resources after a test
   */
  public static Runnable kill(ClusterSupervisor supervisor) {
    Runnable cleanup = faults(supervisor).map(NodeFaults::suspendCallbacks).orElse(() -> {});
    crash(supervisor);
    return cleanup;
  }

  /** Rolls each unit of work back once before its commit, if the node would repeat it after a conflict. */
  public static void repeatUnits(ClusterSupervisor supervisor) {
    supervisor.slot.repeatsUnits = true;
  }

  /** Partitions the node from the others, so that neither side can determine whether the other is alive. */
  public static void cutOff(ClusterSupervisor supervisor) {
    faults(supervisor).ifPresent(NodeFaults::silence);
  }

  /** Partitions the node and freezes its clock, so that it considers its lease valid whatever the others do meanwhile. */
  public static void pause(ClusterSupervisor supervisor) {
    faults(supervisor).ifPresent(NodeFaults::pause);
  }

  private static Optional<NodeFaults> faults(ClusterSupervisor supervisor) {
    return supervisor.slot.current().map(Node::faults);
  }
}
