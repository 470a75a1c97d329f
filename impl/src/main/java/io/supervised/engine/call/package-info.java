/**
 * Routes calls from a child's name to its instance on any node: at most once, in order per caller, and within the
 * deadline.
 *
 * <p>A call begins at {@link io.supervised.engine.call.CallRouter}. A call that fails with
 * {@link io.supervised.NotExecutedException} definitely did not run.
 */
@NullMarked
package io.supervised.engine.call;

import org.jspecify.annotations.NullMarked;
