package io.supervised;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Makes a {@link Keep} field of a {@link SupervisedEntity} available to {@linkplain Entities#query queries}.
 *
 * <pre>
 * &#64;SupervisedEntity
 * public class Order {
 *   &#64;Keep &#64;Indexed private Status status;
 *   &#64;Keep &#64;Indexed private Set&lt;String&gt; tags = new HashSet&lt;&gt;();
 * }</pre>
 *
 * <p>The field is a {@code String}, a primitive or its wrapper, a {@code BigInteger} or {@code BigDecimal}, an enum, a {@code UUID}, a value
 * of {@code java.time}, a record with one such component, a value whose {@link io.supervised.spi.ValueAdapter} stores one of these, or a
 * collection of one of these. Any other type is a definition error, as are a {@link Secret} field, a field with the
 * name {@code id}, and a durability other than {@link Durability#EACH_CALL}.
 *
 * <p>The indexed collections of one entity can have {@value #MAX_ELEMENTS} distinct elements in all. A call that adds more is rolled back.
 * An entity that already has more can change, but not grow.
 *
 * <p>A release can add or remove this annotation for existing entities. Queries follow {@link FormerNames} and apply a {@link Migration}. If a
 * stored state lacks the field, they use the value that the constructor without parameters assigns to it.
 *
 * <p>With an index table, the nodes build a field's index when it is added, its type changes or one of its enum
 * constants is renamed, and for the states that lack the field when its initial value changes. They build all indexes
 * of a type with a {@link Migration} when its {@code stateVersion} rises, and for the states that still need the
 * migration when the class that declares it changes. Renaming a field with {@link FormerNames}, and adding or
 * reordering enum constants, need no build. The values of a removed index are deleted with the next change of each
 * entity.
 */
@Documented
@Retention(RUNTIME)
@Target(FIELD)
public @interface Indexed {

  /** The maximum number of distinct elements in the indexed collections of one entity. */
  int MAX_ELEMENTS = 25_000;

  /**
   * Whether a value can belong to only one entity of this type and supervisor. Values are equal as queries compare them, and null is exempt.
   *
   * <p>A call that would give a second entity a value is rolled back with a {@link DuplicateValueException}. The check runs when the call or its
   * {@link UnitOfWork} commits, and costs one query. If it cannot finish within the deadline, the call is rolled back with a
   * {@link NotExecutedException}. A call that changes no unique value is not checked. A change, deletion or expiry frees a value.
   *
   * <p>A release can make an existing field unique. Duplicates that exist by then are reported as a problem, and so are those that no call has
   * assigned: for example by a migration. A value from the constructor, {@code @PostConstruct} or {@link AfterRestore}
   * is checked with the next call, and is not stored before.
   *
   * <p>Timers, tasks, reminders and messages are checked as calls are, and a delivery that fails the check is retried.
   * An {@link Undeliverable} method that would cancel a deletion fails if another entity has taken the value meanwhile.
   * A unit of work is checked once, at its end, so two entities can swap their values in it. A {@link ReadOnly} call
   * leaves a constant initial value to the first call that writes.
   * With {@code supervised.partition=available}, all new values are refused.
   *
   * <p>A unique collection is a definition error, as is a unique field of an entity with a {@link Run} method.
   *
   * @return true to refuse duplicates; false by default
   */
  boolean unique() default false;
}
