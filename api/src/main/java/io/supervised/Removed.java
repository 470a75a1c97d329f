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
 *
 * <p>A state looks renamed if it has a value without a field, and lacks a field that could take that value: one of the
 * same object with the same kind of type (number, boolean, time, other simple value, collection, or a class that could
 * read the object), one that holds a collection of that kind or wraps it, or one of the same name and kind elsewhere in
 * the state. A stored null fits any type that is not primitive. The state is read if a release that had neither field
 * has saved it. The declaration is stored with each object, so the earlier release reads that object after a rollback.
 *
 * <p>A bean looks renamed if a node has a bean with state that none of the cluster's last 32 releases had, and lacks
 * one that has stored states and that no earlier release has removed. If a member has that bean, or the node has no
 * bean in common with an earlier release, it may belong to another service, so at least half of the kept fields must
 * also be common. A restore applies that test to the beans of a backup that no member has.
 *
 * <p>A value without a field is retained with its object, whether or not it is declared, until a migration or an
 * operator removes it. If the application replaces the object, the value passes to the first of these: the object in
 * the same field or under the same map key, unless its {@code id} differs; the new element of the collection that is
 * equal or has the same key; the element in the same position, if it has no key or mostly equal fields; a new object
 * anywhere that is equal or has the same key. The key is the field {@code id}, or else the first string or UUID.
 * Without such an object, the value is deleted.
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
