/**
 * The values of {@code @Indexed} fields, their order, and the conditions on them. The records are wire format, and the keys are a stored format.
 */
@NullMarked
package io.supervised.engine.codec.index;

import org.jspecify.annotations.NullMarked;
