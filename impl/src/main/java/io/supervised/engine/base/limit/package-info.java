/** Bounded maps, and the internal sizes that a test can lower. */
@NullMarked
package io.supervised.engine.base.limit;

import org.jspecify.annotations.NullMarked;
