/** Decides which classes a node may deserialize. */
@NullMarked
package io.supervised.engine.codec.allow;

import org.jspecify.annotations.NullMarked;
