package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a library's entity whose former behaviour only an earlier release of the library has.
 *
 * <p>While the {@linkplain LibraryNode#formatLevel format level} of the cluster is below the given one, this node runs no
 * call, reliable message or reminder of such an entity. It moves the entity to a member of a lower level, and the work
 * follows in order. If no such member takes children, the work waits or is refused as not executed, and uses no delivery
 * attempt. Reads and queries are not affected. A node whose own level is set below the given one does not start.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Superseded {

  /** {@return the first format level whose nodes lack the former behaviour} */
  int level();
}
