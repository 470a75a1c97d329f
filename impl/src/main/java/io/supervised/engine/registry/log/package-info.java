/** The messages that several packages of the area {@code registry} use. */
@NullMarked
package io.supervised.engine.registry.log;

import org.jspecify.annotations.NullMarked;
