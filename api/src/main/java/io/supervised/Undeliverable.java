package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks a method that handles a reliable message or a reminder of this child that cannot be delivered. The method runs in place of
 * parking, after {@link DeliveryPolicy#maxAttempts()} failed attempts.
 *
 * <pre>{@code
 * @Undeliverable
 * void refund(Credit credit, Throwable cause) {
 *   balance += credit.cents();
 * }
 * }</pre>
 *
 * <p>The method with the most specific first parameter that accepts the message runs in the child's turn, as if it were {@link Atomic}.
 * Its commit also removes the message, so its effect on the kept state happens exactly once, and other effects at least once. A periodic
 * reminder continues with its next occurrence. If the method throws, it is rolled back and retried according to the
 * {@link DeliveryPolicy}, and finally parked; the message itself is not sent again.
 *
 * <p>The method runs only if the message was certainly not applied. After an attempt whose outcome is unknown, for example because of a
 * timeout or a failover, that requires a later exception from the receiver's {@link Receive} method. Any other failure parks such a
 * message, as does a {@link SupervisedException} from that method. After a restart or a move of the sender, the doubt lasts at
 * least {@code supervised.call.deadline}. A message is also parked if no method accepts it. The calls that the receiver's
 * handler has made outside a unit of work remain.
 *
 * <p>If the outbox is full for a receiver whose deliveries fail, {@link ChildContext#sendReliably} passes further messages to this method
 * after the commit, with an {@link OutboxFullException} as the cause.
 *
 * <p>If the child is {@linkplain Supervisor#terminateChild terminating itself} and the method changes the kept state, the termination is
 * cancelled, unless the method requests it again. A refund is therefore never deleted with the child.
 *
 * <p>The second parameter is the failure of the last attempt. If the child was activated again in between, it is a
 * {@link SupervisedException} with the text of that failure.
 *
 * <p>The method must be declared as {@code void method(M message, Throwable cause)}, be neither private nor static, and be the only one
 * for {@code M}; otherwise the deployment fails.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Undeliverable {}
