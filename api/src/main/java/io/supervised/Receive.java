package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks a message handler of a supervised bean. {@link Child#send} invokes the handler with the
 * most specific parameter type that accepts the message, and ignores its result. So do
 * reminders and {@link ChildContext#sendReliably}, for which the handler runs as if it were {@link Atomic}.
 *
 * <pre>{@code
 * public record Credit(long cents) {}
 *
 * @Receive
 * public void on(Credit credit) {
 *   balance += credit.cents();
 * }
 * }</pre>
 *
 * <p>The method must have exactly one parameter and be neither private nor static; otherwise the
 * deployment fails. An annotation on an interface method also applies to the implementing method,
 * and vice versa.
 *
 * <p>Reminders and reliable messages run one at a time, even if the handler is {@link Concurrent}. Later calls wait
 * until it and its returned stage have completed, and so do the replies of concurrent methods that are not
 * {@link ReadOnly}. If the child has a work loop, or concurrent methods that change the state, the node restarts it to
 * roll back a failed delivery.
 *
 * <p>Type arguments count as they do for the compiler, so the handler of a generic base class accepts only the type
 * that the bean gives for its parameter. The deployment fails if two handlers are equally specific for a message type.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Receive {}
