package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Gives a library's entity, or each entity that extends its base class, {@link OperatorRules}. */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface OperatedUnder {

  /** {@return the rules, as a class with a constructor without parameters} It is no bean, and need not be public. */
  Class<? extends OperatorRules> value();
}
