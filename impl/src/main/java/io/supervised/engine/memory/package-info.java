/** Refuses new children before a node runs out of heap. */
@NullMarked
package io.supervised.engine.memory;

import org.jspecify.annotations.NullMarked;
