package io.supervised.engine.child.entity;

import io.supervised.engine.codec.snapshot.Snapshot;

/**
 * The record with which the successor of a deleted entity starts if it has {@code @Creates} methods. It stays in memory until such a method commits,
 * so that a failed creation leaves the predecessor to finish its deliveries.
 *
 * @param predecessor the stored record that it was derived from
 * @param successor an empty state with the predecessor's outbox
 */
public record Succession(Snapshot predecessor, Snapshot successor) {}
