/** The messages that several packages of the area {@code node} use. */
@NullMarked
package io.supervised.engine.node.log;

import org.jspecify.annotations.NullMarked;
