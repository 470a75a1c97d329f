/** Keeps children on nodes that can read their state while releases are mixed, and reports state that no release claims. */
@NullMarked
package io.supervised.engine.rollout;

import org.jspecify.annotations.NullMarked;
