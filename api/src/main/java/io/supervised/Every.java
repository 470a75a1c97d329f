package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Runs a method of a supervised bean with a fixed delay while its child exists: first after the {@link #initialDelay()}, and then one
 * period after each run has ended. A run waits in the mailbox like a call, and is skipped if the mailbox is full. An exception crashes the
 * child unless {@link Supervised#keepOn()} exempts it, in which case it is logged and the schedule continues.
 *
 * <p>The period continues when the child restarts on the same node, and a run that the restart has interrupted is repeated. After a move or
 * failover, the schedule begins again with the initial delay. A passivated child is activated when a run is due. Runs do not postpone
 * the expiry of a child. {@link TimeLimit} limits the duration of a run.
 *
 * <pre>{@code
 * @Every("1m")
 * void pollInbox() { ... }
 * }</pre>
 *
 * <p>The method must be a non-private instance method without parameters. Its result is ignored. A bean may have several such methods. The
 * annotation can be on an interface or an abstract method. Overriding an annotated implementation switches the schedule off.
 *
 * <p>After a passivation, the first run is at its due time or after the initial delay, whichever comes first. A child
 * that cannot expire stays active if the period is within its {@link Supervised#passivateAfter()}.
 *
 * <p>In a bean that expires, the deployment refuses a method whose first run would follow the expiry. It also refuses
 * one that keeps the child busy until it expires, because its period is within {@code passivateAfter}, or within
 * {@code expireAfter} if the bean is no entity. {@link AcceptUnsafe} accepts such a method.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Every {

  /**
   * The period. Each node replaces <code>${key}</code> and <code>${key:default}</code> from its configuration at deployment. {@code off} or
   * {@code disabled} switches the schedule off. An unset key without a default or an invalid period fails the deployment.
   *
   * @return a duration from 1 ms to 365 days, such as {@code 10s} or {@code PT10S}, or {@code off}
   */
  String value();

  /**
   * The time from the start of the child on a node until the first run, with placeholders as in {@link #value()}. An invalid value fails
   * the deployment. Default: one period.
   *
   * @return a duration from zero to 365 days, such as {@code 0s} or {@code 5m}, or the empty string for the default
   */
  String initialDelay() default "";
}
