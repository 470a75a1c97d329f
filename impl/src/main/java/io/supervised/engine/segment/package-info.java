/**
 * Supervises the children of the segments that this node holds: tracks which should run and which do, and executes
 * users' commands.
 *
 * <p>The core decides when a segment may run here and when it must stop. Within a segment, one
 * {@link io.supervised.engine.segment.SegmentSupervisor} makes the decisions, based on the registry entries.
 */
@NullMarked
package io.supervised.engine.segment;

import org.jspecify.annotations.NullMarked;
