/** Creates the platform threads of a node, serializes tasks on one of them, and schedules delayed tasks. */
@NullMarked
package io.supervised.engine.base.thread;

import org.jspecify.annotations.NullMarked;
