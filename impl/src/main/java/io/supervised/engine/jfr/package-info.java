/**
 * What the JDK's Flight Recorder is told, if it records.
 *
 * <p>{@link io.supervised.engine.jfr.FlightEvents} has all events, as a recording shows them.
 */
@NullMarked
package io.supervised.engine.jfr;

import org.jspecify.annotations.NullMarked;
