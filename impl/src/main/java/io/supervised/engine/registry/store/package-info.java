/**
 * Persists the entries of the registry, so that they survive a restart of the whole cluster.
 *
 * <p>{@code Store} is the entry point for the rest of the node. {@code StoreWriter} passes the changes in batches to a {@code backend}, which is either
 * a {@code journal} in a directory or a {@code SharedTable}, which the area {@code jdbc} implements.
 */
@NullMarked
package io.supervised.engine.registry.store;

import org.jspecify.annotations.NullMarked;
