package io.supervised.engine.operator;

/**
 * Describes the process of a node. Wire format.
 *
 * @param version of Supervised; empty if the jar's manifest is not visible
 * @param commit of its build
 * @param running the number of its running children
 */
public record NodeFacts(
    String version,
    String commit,
    String java,
    long uptimeSeconds,
    long heapUsedBytes,
    long heapMaxBytes,
    int processors,
    Long running) {}
