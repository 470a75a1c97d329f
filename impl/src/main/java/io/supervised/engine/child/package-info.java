/**
 * Creates, calls (one call at a time), runs and stops the instance of a child, on the supervisor's threads.
 *
 * <p>This package does not decide whether a child should run; it executes start and stop requests and reports the outcome.
 */
@NullMarked
package io.supervised.engine.child;

import org.jspecify.annotations.NullMarked;
