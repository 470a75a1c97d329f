/** Activates children on demand or on schedule, and passivates idle ones. */
@NullMarked
package io.supervised.engine.segment.passivation;

import org.jspecify.annotations.NullMarked;
