/**
 * The control connections, which carry the protocol's messages, identify the node at each address, and detect the refused
 * connection that proves a node's death.
 *
 * <p>They are separate from the data grid's connections and have their own threads, so application work cannot delay them. The
 * {@code core} package interprets their results.
 */
@NullMarked
package io.supervised.engine.cluster.peer;

import org.jspecify.annotations.NullMarked;
