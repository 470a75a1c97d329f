/**
 * Delivers node and child events to a listener, in order, on a dedicated thread.
 *
 * <p>{@link io.supervised.engine.node.event.SupervisorEvent} defines the events.
 */
@NullMarked
package io.supervised.engine.node.event;

import org.jspecify.annotations.NullMarked;
