/**
 * Emits events to the JDK's Flight Recorder while it records.
 *
 * <p>{@link io.supervised.engine.jfr.FlightEvents} defines all events, as a recording shows them.
 */
@NullMarked
package io.supervised.engine.jfr;

import org.jspecify.annotations.NullMarked;
