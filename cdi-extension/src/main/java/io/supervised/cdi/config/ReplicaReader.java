package io.supervised.cdi.config;

import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.Discovery;
import java.util.Optional;

/** Reads the placement of copies in a partitioned registry. */
record ReplicaReader(Keys keys) {

  static final String REGISTRY = "supervised.registry";
  private static final String REPLICAS = "supervised.replicas";
  private static final int MAX_COPIES = 16;

  boolean isDistributed(Discovery discovery) {
    return keys.raw(REGISTRY).isEmpty()
        ? discovery instanceof DatabaseDiscovery
        : keys.choice(REGISTRY, "replicated", "distributed").equals("distributed");
  }

  ClusterOptions addTo(ClusterOptions cluster) {
    Optional<Integer> copies = keys.optionalNumber(REPLICAS, 1, MAX_COPIES);
    Optional<String> zone =
        keys.text("supervised.node.zone", ConfigReader.NAME_FORM, ConfigReader::isName);
    if (cluster.distributed()) {
      return cluster.partitioned(
          new ReplicaOptions(copies.orElse(ReplicaOptions.DEFAULT.copies()), zone));
    }
    copies.ifPresent(given -> keys.problem(
        REPLICAS, given.toString(), "a value only together with supervised.registry=distributed"));
    return cluster;
  }
}
