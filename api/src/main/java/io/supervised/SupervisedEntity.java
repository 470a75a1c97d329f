package io.supervised;

import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.inject.Stereotype;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Declares a type of entities: a supervised bean with one child for each id, such as an order or an account. {@link Entities} calls,
 * lists and deletes them.
 *
 * <pre>
 * &#64;SupervisedEntity
 * public class Cart {
 *   &#64;Keep private List&lt;String&gt; items = new ArrayList&lt;&gt;();
 *
 *   public void add(String item) {
 *     items.add(item);
 *   }
 * }</pre>
 *
 * <p>The first call to an id creates the entity, unless the class has a {@link Creates} method. Its state is replicated before each call is answered ({@link Durability#EACH_CALL}), a
 * call that throws an exception is rolled back ({@link Atomic}), and an idle entity is passivated. The class needs {@link Keep} fields or
 * {@link Stateful}. Otherwise the rules and the {@code supervised.bean.<name>} configuration keys of {@link Supervised} apply.
 *
 * <p>It is a definition error to combine this annotation with {@code @Supervised}, or to inject the class without an id. The annotation
 * can also be applied through a stereotype. Subclasses do not inherit it.
 *
 * <p>Child names that begin with {@code name/} are reserved for the type. In such a name, a control character or an
 * unpaired surrogate of the id appears as U+2426 and one further character. If an on-demand bean becomes an entity, its
 * children retain their names and states, and {@link Supervisor#child} still reaches them, but they are entities only
 * if their names have the form {@code name/id}.
 */
@Stereotype // must come first, or Payara 6 does not discover @Supervised beans
@Supervised(onDemand = true, durability = Durability.EACH_CALL)
@Documented
@Retention(RUNTIME)
@Target(TYPE)
public @interface SupervisedEntity {

  /**
   * The name of the type, unique among the supervised beans. It is stored with each entity, whose child name is {@code name/id}. Default:
   * the simple class name with a lower-case first letter. To rename the class, set this attribute to the previous name, or use
   * {@link FormerNames}.
   *
   * @return 1 to 99 of the characters {@code A-Z a-z 0-9 . _ -}, or the empty string for the default
   */
  String name() default "";

  /**
   * The idle time after which an entity is passivated; see {@link Supervised#passivateAfter()}. A node that is short of memory passivates it earlier.
   *
   * <p>Default: 10 minutes. Configuration key: {@code supervised.bean.<name>.passivate-after}.
   *
   * @return 1 second to 365 days
   */
  String passivateAfter() default "10m";

  /**
   * The idle time after which a passivated entity is deleted with its state. It is measured from the last call,
   * message, task or cron tick, by the nodes' wall clocks, and continues across failovers and restarts. An entity does not expire while it
   * has a reminder or an undelivered message, or within {@link DeliveryPolicy#keyRetention()} of a keyed call. The next call to its id creates a new entity. An entity that was active when it moved
   * or its node stopped can expire later, by a tenth of this time or by a second, whichever is longer.
   *
   * <p>The entity is activated for its expiry only if {@link io.supervised.event.EntityEnded} is observed. Restoring a
   * backup resets the idle time. A new or shorter value, or another key retention, applies to an entity from its next
   * passivation. If a release lengthens or removes the value, the entity is activated at its original time, and its
   * idle time starts again.
   *
   * <p>Default: never. Configuration key: {@code supervised.bean.<name>.expire-after}.
   *
   * @return longer than {@link #passivateAfter()} and at most 3,650 days, or the empty string for never
   */
  String expireAfter() default "";

  /**
   * The maximum number of active entities of this type per node; see {@link Supervised#maxActive()}.
   *
   * <p>Default: no limit. Configuration key: {@code supervised.bean.<name>.max-active}.
   *
   * @return at least 1
   */
  int maxActive() default Integer.MAX_VALUE;

  /**
   * The version of the state format; see {@link Supervised#stateVersion()}. Default: 0.
   *
   * @return 0 or more
   */
  int stateVersion() default 0;
}
