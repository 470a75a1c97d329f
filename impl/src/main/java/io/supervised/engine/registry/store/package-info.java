/**
 * Persists the entries of the registry, so that they survive a restart of the whole cluster.
 *
 * <p>{@link io.supervised.engine.registry.store.Store} is the entry point for the rest of the node. {@link io.supervised.engine.registry.store.StoreWriter}
 * writes, to journals in a directory or to a table.
 */
@NullMarked
package io.supervised.engine.registry.store;

import org.jspecify.annotations.NullMarked;
