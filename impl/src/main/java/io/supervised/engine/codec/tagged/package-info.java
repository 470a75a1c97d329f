/** The short form of common values, a tag and the value, and the bounded buffer that all frames are written to. */
@NullMarked
package io.supervised.engine.codec.tagged;

import org.jspecify.annotations.NullMarked;
