package io.supervised;

import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Sets the limits of a bean's reminders, reliable messages and idempotency keys. A bean without this annotation has the
 * defaults. Durations are written as {@code 30s} or {@code PT30S}, and range from 1 ms to 365 days. An invalid value fails the deployment.
 *
 * <pre>{@code
 * @SupervisedEntity
 * @DeliveryPolicy(maxAttempts = 5, backoff = "10s", keyRetention = "7d")
 * public class Payment { ... }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RUNTIME)
@Target(TYPE)
public @interface DeliveryPolicy {
  /**
   * {@return the number of failed attempts after which a reminder or message is parked, at least 1} An attempt that
   * ends with an outage, a timeout or backpressure does not count; such a delivery is reported as delayed instead.
   * Nor does one that a stop of the child cuts short. An attempt that exceeds its {@link TimeLimit} counts.
   * A handler signals backpressure by throwing an {@link OverloadedException}. A parked periodic reminder is tried again
   * each time that it is due, and resumes once it succeeds.
   */
  int maxAttempts() default 10;

  /** {@return the delay after the first failed attempt} It doubles with each further one. */
  String backoff() default "1s";

  /**
   * {@return the limit up to which the backoff doubles} Within it, each delay is longer by a random share of up to a quarter,
   * except in the JUnit kit.
   */
  String maxBackoff() default "5m";

  /**
   * {@return the number of undelivered messages that a child may have for one receiver, at least 1} All its pending reminders
   * and messages may take four times {@code supervised.state.max-size}, and the messages for one receiver whose
   * deliveries fail may take half of that.
   */
  int outboxCapacity() default 1_000;

  /**
   * {@return how long the outcome of a keyed call is retained after the call has completed} The child does not expire during that time, even if
   * its {@code expireAfter} is shorter.
   */
  String keyRetention() default "24h";

  /**
   * {@return the bytes of keys and outcomes that a child retains, from 8 KiB to 128 MiB} A key with a numeric result takes about 70 bytes.
   * Beyond the limit, the oldest keys lose their outcomes, which the node reports as a problem. A repetition of such a call does not run,
   * and throws a {@link SupervisedException}. Once the keys alone fill the limit, at 37 bytes each, a call with a new key throws
   * {@link OverloadedException} until one has expired. Such a child retains up to twice the limit.
   */
  int maxKeyBytes() default 2 << 20;

  /**
   * {@return how many deliveries of this bean may run at once on one node, at least 1} The limit covers the reminders of
   * its children, the reliable messages that they receive, and the observers of the durable events that they fire. A
   * handler counts until its change is committed, and one that returns a stage until that completes. The other
   * deliveries wait without a thread, use up no attempt, and do not delay calls. Whatever the value, a node runs at
   * most 400 for one bean, and fewer while other beans are busy, so that threads remain for calls.
   */
  int maxConcurrent() default Integer.MAX_VALUE;
}
