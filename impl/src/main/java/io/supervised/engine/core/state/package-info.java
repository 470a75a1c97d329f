/** The parts of a node's protocol {@code State}, which the roles in {@code core} read and replace, and the protocol's configuration. */
@NullMarked
package io.supervised.engine.core.state;

import org.jspecify.annotations.NullMarked;
