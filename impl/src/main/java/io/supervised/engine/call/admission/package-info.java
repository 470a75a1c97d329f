/**
 * Admission control and load shedding: decides which calls an overloaded node refuses.
 *
 * <p>The caller's node asks {@link io.supervised.engine.call.admission.Admission} about each new call, which is judged
 * by {@code CallMemory} and {@code Flows}, and may have to wait for its {@code SendWindow}. The child's node asks the {@link io.supervised.engine.call.admission.Ticket}
 * of each waiting call, which is judged by {@code CallMemory}, {@code StartLimit} and {@code ServiceTimes}.
 * {@link io.supervised.engine.call.admission.CallKind} says which limits apply to a call.
 *
 * <p>This package neither sends nor answers calls, and starts no threads. All times are in nanoseconds.
 */
@NullMarked
package io.supervised.engine.call.admission;

import org.jspecify.annotations.NullMarked;
