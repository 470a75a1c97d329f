package io.supervised.engine.operator;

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
    int processors) {}
