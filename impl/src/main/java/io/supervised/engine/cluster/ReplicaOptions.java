package io.supervised.engine.cluster;

import java.util.Optional;

/**
 * The placement of copies in a partitioned registry.
 *
 * @param copies how many nodes hold each segment
 * @param zone this node's failure domain; the copies of a segment are spread over as many zones as possible
 */
public record ReplicaOptions(int copies, Optional<String> zone) {

  public static final ReplicaOptions DEFAULT = new ReplicaOptions(3, Optional.empty());
}
