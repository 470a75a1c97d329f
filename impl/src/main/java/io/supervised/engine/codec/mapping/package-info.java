/** Converts between the application's objects and the tree of a state or a value. */
@NullMarked
package io.supervised.engine.codec.mapping;

import org.jspecify.annotations.NullMarked;
