/** Watches the heap, limits the active children to what fits, and refuses new children while it is nearly full. {@code MemoryGuard} is the entry point. */
@NullMarked
package io.supervised.engine.segment.memory;

import org.jspecify.annotations.NullMarked;
