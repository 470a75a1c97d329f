/** Creates the platform threads of a node. */
@NullMarked
package io.supervised.engine.thread;

import org.jspecify.annotations.NullMarked;
