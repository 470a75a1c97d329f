/** Decides which wire and entry formats a node may write during a rolling upgrade. */
@NullMarked
package io.supervised.engine.base.format;

import org.jspecify.annotations.NullMarked;
