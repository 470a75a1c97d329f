/** The operator's view of the locks of {@code supervised-lock}. */
@NullMarked
package io.supervised.engine.lock;

import org.jspecify.annotations.NullMarked;
