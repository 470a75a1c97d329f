package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Runs a method of a supervised bean with a fixed delay while its child is active: one period after the child has started, and then one
 * period after each run has ended. A run waits in the mailbox like a call, and is skipped if the mailbox is full. An exception crashes the
 * child unless {@link Supervised#keepOn()} exempts it, in which case it is logged and the schedule continues.
 *
 * <pre>{@code
 * @Every("1m")
 * void pollInbox() { ... }
 * }</pre>
 *
 * <p>The method must be a non-private instance method without parameters. Its result is ignored. A bean may have several such methods. An
 * overriding method does not inherit the annotation.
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
}
