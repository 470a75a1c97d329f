package io.supervised.engine.registry.store.backend;

import io.supervised.engine.registry.log.StoreLog;
import java.util.Collection;
import java.util.List;

/** Points out the data of other clusters to a cluster that starts empty, because a mistyped name would look like a healthy new cluster. */
public final class OtherClusters {

  private static final int MAX_NAMES = 10;

  private OtherClusters() {}

  public static void warn(Object store, Origin own, Collection<String> clusters) {
    List<String> others = clusters.stream()
        .filter(name -> !name.equals(own.cluster()))
        .sorted()
        .limit(MAX_NAMES)
        .toList();
    if (!others.isEmpty()) {
      StoreLog.LOG.onlyOtherClusters(own.cluster(), store, others);
    }
  }
}
