package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Runs a method of a supervised bean on a cron schedule, on the node that hosts the child. Each tick runs at most once in the cluster.
 *
 * <pre>{@code
 * @Cron(value = "0 3 * * *", zone = "Europe/Berlin")
 * void deleteOldReports() { ... }
 * }</pre>
 *
 * <p>The node replicates a tick before it runs the method, so no other node repeats it. If the node fails during the run, the work may be
 * incomplete. A tick waits in the mailbox like a call; ticks that become due meanwhile are combined into one run. An exception crashes the
 * child unless {@link Supervised#keepOn()} exempts it, in which case it is logged and the schedule continues. Nodes use their wall clocks,
 * and disregard a recorded tick that is more than an hour in the future.
 *
 * <p>The method must be a non-private instance method without parameters. Its result is ignored. A bean may have several such methods. The
 * application must include {@code com.cronutils:cron-utils}.
 *
 * <p>The annotation can be on an interface or an abstract method. Overriding an annotated implementation switches the
 * schedule off.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Cron {

  /**
   * The schedule in crontab syntax: minute, hour, day of month, month and day of week. {@code 0 3 * * *} runs daily at 03:00. A
   * field can be a list ({@code 8,20}), a range ({@code SUN-THU}) or a range with a step ({@code 8-20/4}). Sunday is 0, 7 or
   * {@code SUN}. A range may wrap, as in {@code 22-6} or {@code FRI-MON}; if a range of days wraps and has a step, each month
   * counts as 31 days. If neither day field is {@code *}, a day that matches one of them is selected.
   *
   * <p>A time that daylight saving time skips is due at the end of the gap, and a time that it repeats is due at its first occurrence only.
   * An expression that selects every hour is instead due whenever the clock shows one of its times.
   *
   * <p>Each node replaces <code>${key}</code> and <code>${key:default}</code> from its configuration at deployment. {@code off} or {@code
   * disabled} switches the schedule off. An unset key without a default, an invalid expression or a date that does not exist fails the
   * deployment.
   *
   * @return an expression of five fields, or {@code off}
   */
  String value();

  /**
   * The time zone of the expression, with placeholders as in {@link #value()}. Set it if nodes may be in different zones. Default: the zone
   * of the JVM.
   *
   * @return an id such as {@code Europe/Berlin}, or the empty string for the default
   */
  String zone() default "";

  /**
   * The policy for ticks that were due while the child was not running, for example during a failover, a restart or a loss of quorum. Ticks
   * before the child's first start, or before the deployment of a changed expression, do not count. A tick that was already waiting in the
   * mailbox is not missed, and runs in the next instance.
   *
   * <p>Default: {@link Missed#RUN_ONCE}.
   *
   * @return the policy
   */
  Missed missed() default Missed.RUN_ONCE;

  /** The policies for missed ticks. */
  enum Missed {

    /** The method runs once when the child is active again, however many ticks it missed. */
    RUN_ONCE,

    /** Missed ticks are dropped, and no tick activates a passivated child. */
    SKIP
  }
}
