/** Reads the state of a child from its instance, serializes it, and restores it into the next instance. */
@NullMarked
package io.supervised.engine.child.state;

import org.jspecify.annotations.NullMarked;
