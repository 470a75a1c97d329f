/** Answers the watchers of this node's children, without activating a child. */
@NullMarked
package io.supervised.engine.node.watch;

import org.jspecify.annotations.NullMarked;
