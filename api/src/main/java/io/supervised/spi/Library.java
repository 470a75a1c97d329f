package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a package of a library in its {@code package-info.java}. It applies to the classes of that package which lie in
 * the same archive. The node treats them as a part of itself:
 *
 * <ul>
 *   <li>Their exceptions are not {@linkplain Failures#isOfApplication those of the application}.
 *   <li>Their supervised beans do not show that two nodes belong to one application.
 *   <li>The log omits long runs of their frames from a stack trace.
 *   <li>Their records may {@linkplain io.supervised.Entities#read read} the {@link io.supervised.Secret} fields of their entities.
 * </ul>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PACKAGE)
public @interface Library {}
