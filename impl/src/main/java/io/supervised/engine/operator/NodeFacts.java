package io.supervised.engine.operator;

import org.jspecify.annotations.Nullable;

/**
 * Describes the process of a node. Wire format.
 *
 * @param version of Supervised; empty if the jar's manifest is not visible
 * @param commit of its build; null from a node of release 06f1e28b
 * @param running the number of its running children; null from a node of that release
 */
public record NodeFacts(
    String version,
    @Nullable String commit,
    String java,
    long uptimeSeconds,
    long heapUsedBytes,
    long heapMaxBytes,
    int processors,
    @Nullable Long running) {}
