package io.supervised.engine.registry.store;

import java.time.Duration;

/**
 * The metrics that one node reports for its store.
 *
 * @param location the table or the directory, as messages name it
 * @param refuses whether the node runs with {@code supervised.store.on-failure=refuse}
 * @param failing whether writes currently fail or time out
 * @param writeLatency the moving average of the time that one batch takes; zero before the first
 * @param backlog the number of entries that are not written yet
 */
public record StoreMetrics(
    String location, boolean refuses, boolean failing, Duration writeLatency, int backlog) {}
