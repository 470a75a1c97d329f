package io.supervised.engine;

import io.supervised.engine.node.NodeDeliveryProbe;
import java.time.InstantSource;
import java.util.Optional;

/** Gives the test kit access to a supervisor's {@link NodeDeliveryProbe}. */
public final class DeliveryControl {

  private DeliveryControl() {}

  /** Must be called before the node starts, so that no child sees another clock. */
  public static void useClock(ClusterSupervisor supervisor, InstantSource clock) {
    supervisor.slot.beforeJoin(node -> new NodeDeliveryProbe(node).useClock(clock));
  }

  /** Empty unless the node is running. */
  public static Optional<NodeDeliveryProbe> probe(ClusterSupervisor supervisor) {
    return supervisor.slot.present().map(NodeDeliveryProbe::new);
  }
}
