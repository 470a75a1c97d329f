/** Named cluster-wide locks with fencing tokens; see {@link io.supervised.lock.FencedLocks}. */
@NullMarked
package io.supervised.lock;

import org.jspecify.annotations.NullMarked;
