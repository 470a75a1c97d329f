/** Restores children from the store, and reports state that a network partition has discarded. */
@NullMarked
package io.supervised.engine.node.recovery;

import org.jspecify.annotations.NullMarked;
