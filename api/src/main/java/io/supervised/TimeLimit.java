package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Limits how long one run of a timer, a reminder or a reliable message may take. Without this annotation, a run has no limit.
 *
 * <pre>{@code
 * @Every("1m")
 * @TimeLimit("30s")
 * void pollInbox() throws InterruptedException { ... }
 * }</pre>
 *
 * <p>The time counts from the invocation of the method until it has ended and the stage that it returns has completed. At the limit,
 * the node interrupts the thread, and the run fails with {@link TimeLimitExceededException}, even if the method then returns normally.
 * A reminder or message is rolled back and uses up an attempt. A timer keeps its schedule, and its changes are treated as after a
 * checked exception. An exception that {@linkplain Supervised#keepOn() crashes the child} still does so.
 *
 * <p>A method that ignores the interrupt for a further {@link Supervised#shutdownTimeout()} crashes the child, and its thread is
 * abandoned. If a stage is pending at the limit, the child restarts from its last checkpoint.
 *
 * <p>The method must be scheduled, for example by {@link Every} or {@link Cron}, or have {@link Receive} or {@link Undeliverable};
 * otherwise the deployment fails. On a bean class, the annotation applies to all such methods that have none of their own, and to
 * {@linkplain ChildContext#schedule scheduled tasks}. It never applies to the work loop, or to calls and {@link Child#send}, which have a {@link Deadline}.
 *
 * <p>Each attempt of a {@link UnitOfWork} has the full limit, and so has a run that an operator starts. The limit uses
 * real time, also in the test kit. The interrupt ends only the wait for a call to another child, whose method
 * continues. A reliable message uses up an attempt only if its sender still waits, which it does for
 * {@code supervised.call.deadline}.
 */
@Documented
@Inherited
@Retention(RUNTIME)
@Target({METHOD, TYPE})
public @interface TimeLimit {

  /**
   * The limit. Each node replaces <code>${key}</code> and <code>${key:default}</code> from its configuration at deployment. An unset
   * key without a default or an invalid value fails the deployment.
   *
   * @return a duration from 1 ms to 365 days, such as {@code 30s} or {@code PT30S}, or {@code off} for no limit
   */
  String value();
}
