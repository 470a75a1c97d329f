package io.supervised.engine.registry.store.backend;

/**
 * Identifies the cluster that a journal belongs to.
 *
 * @param segments the cluster's number of hash segments, on which keys depend
 */
public record Origin(String cluster, int segments) {}
