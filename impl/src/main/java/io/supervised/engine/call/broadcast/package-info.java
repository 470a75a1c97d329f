/**
 * Carries the application's cluster-wide events to the observers of all members: at most once, and in order for each sender.
 *
 * <p>The engine knows events and observers only as sets of tags. An observer receives the events that have all of its tags.
 */
@NullMarked
package io.supervised.engine.call.broadcast;

import org.jspecify.annotations.NullMarked;
