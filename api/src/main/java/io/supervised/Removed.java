package io.supervised;

import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Lists the fields and beans of earlier releases that were removed on purpose. A node cannot tell a removal and an addition from
 * a rename without {@link FormerNames}, so it refuses them unless the removal is declared.
 *
 * <pre>{@code
 * @Removed("note")
 * public record Line(String article, String colour) { }
 *
 * @SupervisedEntity
 * @Removed(beans = "coupon")
 * public class Voucher { ... }
 * }</pre>
 *
 * <p>The declaration deletes nothing, so the earlier release still finds its states after a rollback. Keep it for as long as a stored
 * value or a backup may have the field.
 */
@Documented
@Retention(RUNTIME)
@Target(TYPE)
public @interface Removed {

  /**
   * The fields or record components that this class no longer has. The class is a bean with kept fields, or any class of a
   * state, argument, message, event, job or workflow. A call or delivery that has such a field runs without it.
   *
   * @return field names; those of a superclass may stand on either class. None by default.
   */
  String[] value() default {};

  /**
   * The beans, entity types and workflows that the application no longer has. It has this effect on any supervised bean. On the handler of a job queue, it lists removed queues.
   *
   * @return {@linkplain Supervised#name() bean names}. None by default.
   */
  String[] beans() default {};
}
