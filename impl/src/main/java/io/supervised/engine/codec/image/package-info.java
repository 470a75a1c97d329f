/** Tells by its serialized bytes whether a value has changed. */
@NullMarked
package io.supervised.engine.codec.image;

import org.jspecify.annotations.NullMarked;
