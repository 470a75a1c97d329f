/** Counts and times the calls that this node makes, for metrics and Flight Recorder. */
@NullMarked
package io.supervised.engine.call.monitor;

import org.jspecify.annotations.NullMarked;
