/** The child's side of {@code await} and {@code watch}: the versions of its state, and the reads that return them. */
@NullMarked
package io.supervised.engine.child.watch;

import org.jspecify.annotations.NullMarked;
