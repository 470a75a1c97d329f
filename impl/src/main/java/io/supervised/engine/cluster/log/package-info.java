/** The messages that several packages of the area {@code cluster} use. */
@NullMarked
package io.supervised.engine.cluster.log;

import org.jspecify.annotations.NullMarked;
