/** Identifies the build of Supervised that is running. */
@NullMarked
package io.supervised.engine.base.version;

import org.jspecify.annotations.NullMarked;
