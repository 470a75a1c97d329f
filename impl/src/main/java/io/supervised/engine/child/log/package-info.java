/** The messages that several packages of the area {@code child} use. */
@NullMarked
package io.supervised.engine.child.log;

import org.jspecify.annotations.NullMarked;
