package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that the result of a library's read-only method stays the same while one kept value is null. Until then, no
 * other change of the state wakes those who {@code await} or {@code watch} that method.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ConstantWhileNull {

  /** {@return the names of the fields that lead to the value, such as {@code "order.receipt"}} A state without that field wakes them at each change. */
  String value();
}
