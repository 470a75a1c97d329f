package io.supervised.engine.node.options;

import io.supervised.engine.segment.placement.PlacementOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Replaces the components of a configuration that the product only reads from keys. */
public final class Configurations {

  private Configurations() {}

  public static Configuration with(Configuration base, PlacementOptions placement) {
    return with(base, placement, base.rebalance(), base.supervisors());
  }

  public static Configuration with(Configuration base, RebalanceOptions rebalance) {
    return with(base, base.placement(), rebalance, base.supervisors());
  }

  public static Configuration with(
      Configuration base, Map<String, Optional<Duration>> supervisors) {
    return with(base, base.placement(), base.rebalance(), supervisors);
  }

  private static Configuration with(
      Configuration base,
      PlacementOptions placement,
      RebalanceOptions rebalance,
      Map<String, Optional<Duration>> supervisors) {
    return new Configuration(
        base.cluster(),
        base.ownership(),
        base.calls(),
        placement,
        rebalance,
        base.supervision(),
        supervisors,
        base.nodeName(),
        base.childStopTimeout(),
        base.admin());
  }
}
