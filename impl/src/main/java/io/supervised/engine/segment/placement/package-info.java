/**
 * Determines on which nodes children may run, and where segments should be: by the consistent hash, and with separate
 * segments for each constraint.
 *
 * <p>{@link io.supervised.engine.segment.placement.PlacementFeed} notifies the core of each change.
 */
@NullMarked
package io.supervised.engine.segment.placement;

import org.jspecify.annotations.NullMarked;
