/** Holds registry entries in a node-local scratch file instead of the heap. The file is never durable; the store is. */
@NullMarked
package io.supervised.engine.registry.spill;

import org.jspecify.annotations.NullMarked;
