/**
 * Decides when children are passivated and activated.
 *
 * <p>{@code OnDemandChildren} activates a child for a call, and {@code UnusedChildren} passivates idle ones. {@code DueWakeup} activates a child for a reminder, a cron
 * tick or an outgoing message, with one {@code PassivatedIndex} for each segment and within the {@code WakeLimit}. {@code LegacyPassivation} reads what the level 1 release has stored.
 * The segment records their decisions through {@link io.supervised.engine.segment.entity.SegmentPassivation}.
 */
@NullMarked
package io.supervised.engine.segment.passivation;

import org.jspecify.annotations.NullMarked;
