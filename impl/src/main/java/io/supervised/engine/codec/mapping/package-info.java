/** Converts between the application's objects, the tree of a state, and JSON. */
@NullMarked
package io.supervised.engine.codec.mapping;

import org.jspecify.annotations.NullMarked;
