package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a supervised bean whose reliable messages matter only while their receiver exists. Such a message creates its
 * receiver only if it goes to a {@link io.supervised.Creates} method. The node drops a message whose delivery fails with
 * {@link io.supervised.NoSuchChildException}, and neither retries nor parks it.
 *
 * @see LibraryNode#contextOfMessageTo
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Relay {}
