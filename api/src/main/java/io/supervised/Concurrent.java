package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Lets a method, or all methods of a type, run concurrently with other calls to the same child. The
 * code must be thread-safe.
 *
 * <pre>{@code
 * private volatile int percent;
 *
 * @Concurrent @ReadOnly
 * public int progress() {   // answers while a long call is running
 *   return percent;
 * }
 * }</pre>
 *
 * <p>Concurrent calls neither wait for nor block other calls, so they can overtake earlier calls
 * from the same thread. They count towards {@code supervised.mailbox.capacity}, and a stopping
 * child waits for them as for any running call. An annotation on an interface method also applies
 * to the implementing method, and vice versa.
 */
@Documented
@Retention(RUNTIME)
@Target({TYPE, METHOD})
public @interface Concurrent {}
