/** Creates the platform threads of a node, and serializes tasks on one of them. */
@NullMarked
package io.supervised.engine.base.thread;

import org.jspecify.annotations.NullMarked;
