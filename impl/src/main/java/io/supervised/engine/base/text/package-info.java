/** Parsers and formatters for text that operators and developers write and read. Every package may use them. */
@NullMarked
package io.supervised.engine.base.text;

import org.jspecify.annotations.NullMarked;
