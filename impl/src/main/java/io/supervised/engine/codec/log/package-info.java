/** The messages about values that cannot be serialized or read. */
@NullMarked
package io.supervised.engine.codec.log;

import org.jspecify.annotations.NullMarked;
