package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Makes a call change the kept state of its child completely or not at all.
 *
 * <pre>{@code
 * @Atomic
 * public void withdraw(long cents) {
 *   balance -= cents;
 *   if (balance < 0) {
 *     throw new IllegalStateException("overdrawn");   // the kept balance is restored
 *   }
 * }
 * }</pre>
 *
 * <p>If the method throws any {@link Exception}, or the stage that it returned fails, the state is rolled back to its value before the call
 * and the caller gets the exception. The child is not restarted and keeps its {@link Token}. An {@link Error} is still a crash. Fields that are
 * not kept, calls to other children and I/O are not rolled back. If the method is {@code @Transactional}, any exception also rolls its
 * transaction back. A call that leaves a state which cannot be serialized is rolled back and fails with the cause.
 *
 * <p>If the method returns a {@link java.util.concurrent.CompletionStage}, the next call of the child starts only after the stage has completed.
 * The stage must therefore not depend on a later call to the same child.
 *
 * <p>If the stage is pending at the call's deadline, and at least a second after the method has returned, the caller
 * gets an {@link OutcomeUnknownException} and the queued calls continue. Unless the method is {@link ReadOnly}, a child
 * with state first restarts from its last committed state, which does not count as a crash. That discards the call's
 * changes, reminders, messages and events. A continuation that runs later changes only the abandoned instance, but its
 * I/O and its calls take effect. A reminder or message whose stage expires is retried, and a stage without a deadline
 * counts as a stuck call.
 *
 * <p>On a type, the annotation applies to all calls, messages and scheduled tasks. An annotation on an interface also applies to the class. A
 * {@link Concurrent} method of a bean with state and atomic methods must be {@link ReadOnly}, or the deployment fails. A rollback also discards
 * what a {@link Run} method changed during the call.
 *
 * <p>Without this annotation, the state still follows a JTA transaction that the child demarcates. A rollback restores
 * the state from the start of that transaction, and committed changes remain even if an exception then crashes the
 * child. With {@link Durability#EACH_CALL}, the transaction does not commit if the state cannot be serialized.
 */
@Documented
@Retention(RUNTIME)
@Target({TYPE, METHOD})
public @interface Atomic {}
