package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the internal beans that a bean of a library needs, so that an application without bean discovery lists only the
 * annotated bean. The deployment adds each class that the container has neither discovered nor been given.
 *
 * <p>The library must still be a bean archive, because Quarkus only discovers beans.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RequiredBeans {

  /** {@return all bean classes that are needed, directly or indirectly} */
  Class<?>[] value();
}
