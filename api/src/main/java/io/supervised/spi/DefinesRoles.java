package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of a library's base class that applications implement, and that callers reach only through the other
 * methods of that class. Unless such another method has a security annotation of its own, its caller must satisfy both
 * the annotation that applies to the implementation, and that of the bean's class or its nearest annotated supertype.
 *
 * @see io.supervised.Supervisor#checkRoles
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface DefinesRoles {}
