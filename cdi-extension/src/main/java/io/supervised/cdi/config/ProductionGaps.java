package io.supervised.cdi.config;

import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.options.Configuration;
import java.util.ArrayList;
import java.util.List;

/** Compares a node's configuration with the recommended production set-up. */
final class ProductionGaps {

  private ProductionGaps() {}

  /** The settings that the node lacks, each with its purpose. */
  static List<String> of(Configuration node) {
    ClusterOptions cluster = node.cluster();
    List<String> missing = new ArrayList<>();
    if (node.hasDefaultClusterName()) {
      missing.add(ConfigReader.CLUSTER_NAME + " (separates applications and environments)");
    }
    if (cluster.credentials().isEmpty()) {
      missing.add(CredentialsReader.SECRET + " (authenticates and encrypts)");
    }
    if (!node.admin().isEnabled()) {
      missing.add("supervised.admin.port (status and backups)");
    }
    if (node.admin().token().isEmpty()) {
      missing.add("supervised.admin.token (administrative commands)");
    }
    return missing;
  }
}
