package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a library's entity that takes work from the application, and passes it on.
 *
 * <ul>
 *   <li>Reliable messages to it do not count against the {@code outboxCapacity} of their sender. The limit in bytes holds.
 *   <li>If it takes part in a committed unit of work, the caller of the unit gets the result only once the entity has
 *       handled the reminders that the unit has set and that are due at once. The caller waits for at most half of the call
 *       deadline and of the time that the unit has left, and then gets the result anyway. If the entity moves meanwhile,
 *       the wait begins again, with half of the call deadline. No other participant stays locked meanwhile.
 * </ul>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Inbox {}
