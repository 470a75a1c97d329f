/**
 * The registry: for each name, the latest decision and the holder's report. Unless the registry is partitioned, every node reads it from
 * its own copy. Only the holder of the name's segment writes it.
 *
 * <p>The core alone decides which children may run on which node.
 */
@NullMarked
package io.supervised.engine.registry;

import org.jspecify.annotations.NullMarked;
