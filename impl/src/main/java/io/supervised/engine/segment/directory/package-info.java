/**
 * Answers questions about nodes and children from the memory of this node: which nodes are members, where each child
 * is, and why.
 *
 * <p>{@link io.supervised.engine.segment.directory.Directory} is the entry point.
 */
@NullMarked
package io.supervised.engine.segment.directory;

import org.jspecify.annotations.NullMarked;
