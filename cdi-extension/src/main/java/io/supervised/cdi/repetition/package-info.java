/**
 * Lets a method that runs again, after a conflict or by an interceptor, start from its original state, and refuses that if its
 * arguments have changed.
 */
@NullMarked
package io.supervised.cdi.repetition;

import org.jspecify.annotations.NullMarked;
