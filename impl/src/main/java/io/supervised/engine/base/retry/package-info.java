/** The delays between the attempts of an operation. The package is pure, so {@code core} may use it too. */
@NullMarked
package io.supervised.engine.base.retry;

import org.jspecify.annotations.NullMarked;
