package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Declares that a method does not change the kept state of its child, so that no snapshot is taken after it.
 *
 * <pre>{@code
 * @ReadOnly
 * public long balance() {
 *   return balance;
 * }
 * }</pre>
 *
 * <p>The deployment fails if the method changes a kept field. It cannot see a change that a library makes, which is saved with the next snapshot, and lost by a crash or rollback
 * before that. With {@link Durability#EACH_CALL} the reply still waits until the last snapshot is replicated. An annotation on a method of an
 * interface also applies to the class.
 *
 * <p>With that durability, a blocking call may run before the waiting writes of other blocked threads. It still sees
 * all acknowledged changes, and those of its own thread's earlier calls.
 *
 * <p>Such a call never overtakes an asynchronous or one-way call, a message, a unit of work, a deletion, a write that
 * has waited for a tenth of its deadline, or any call to a {@link Pipelined} child.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface ReadOnly {}
