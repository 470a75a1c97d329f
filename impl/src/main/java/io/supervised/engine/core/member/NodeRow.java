package io.supervised.engine.core.member;

/**
 * The registration of an incarnation in the database.
 *
 * @param beat increases with each heartbeat
 * @param claims whether the node belongs to a cluster or is about to bootstrap one
 * @param ttlMillis how long the row must stay unchanged before others may delete it without proof of death
 */
public record NodeRow(NodeId node, Address address, long beat, boolean claims, long ttlMillis) {}
