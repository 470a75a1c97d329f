/** Activates children on demand or on schedule, and passivates idle ones. */
@NullMarked
package io.supervised.engine.passivation;

import org.jspecify.annotations.NullMarked;
