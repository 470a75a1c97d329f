package io.supervised.engine.operator;

import io.supervised.engine.registry.store.StoreMetrics;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a node's callers have made in the last minute, and the condition of its store. Wire format, as is {@link StoreMetrics}.
 *
 * @param failedCalls those that ended with any exception, including refusals and timeouts
 */
public record NodeActivity(
    long calls, long failedCalls, @Nullable StoreMetrics store) {}
