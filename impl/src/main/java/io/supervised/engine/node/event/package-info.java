/**
 * Delivers node and child events to a listener, in order, on a dedicated thread.
 *
 * <p>{@link io.supervised.engine.node.event.SupervisorEvent} defines the events. {@code DepartureTracker} classifies how members
 * leave, and {@code EventHistorySync} exchanges the history of events with the other nodes.
 */
@NullMarked
package io.supervised.engine.node.event;

import org.jspecify.annotations.NullMarked;
