/** Parsers for text that operators and developers write. Every package may use them. */
@NullMarked
package io.supervised.engine.text;

import org.jspecify.annotations.NullMarked;
