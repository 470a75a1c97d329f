/**
 * Hosts the segments that this node holds: opens and closes them, provides their threads, and carries out their
 * supervisors' decisions.
 *
 * <p>{@link io.supervised.engine.segment.hosting.SegmentHost} is the entry point; the decisions are made in {@code segment}.
 */
@NullMarked
package io.supervised.engine.segment.hosting;

import org.jspecify.annotations.NullMarked;
