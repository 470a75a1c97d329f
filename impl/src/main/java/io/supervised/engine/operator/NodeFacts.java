package io.supervised.engine.operator;

import io.supervised.engine.child.ChildHost;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * Describes the process of a node. Wire format.
 *
 * @param version of Supervised; empty if the jar's manifest is not visible
 */
public record NodeFacts(
    String version,
    String java,
    long uptimeSeconds,
    long heapUsedBytes,
    long heapMaxBytes,
    int processors) {

  public static NodeFacts of(ChildHost host) {
    Runtime jvm = Runtime.getRuntime();
    return new NodeFacts(
        Objects.toString(NodeFacts.class.getPackage().getImplementationVersion(), ""),
        System.getProperty("java.version"),
        Duration.between(host.startedAt(), Instant.now()).toSeconds(),
        jvm.totalMemory() - jvm.freeMemory(),
        jvm.maxMemory(),
        jvm.availableProcessors());
  }
}
