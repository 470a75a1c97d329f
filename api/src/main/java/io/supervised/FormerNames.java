package io.supervised;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Lists the names that earlier releases used for a field, record component, enum constant or class in a child's state, or for a
 * {@link Supervised} bean.
 *
 * <pre>{@code
 * @Keep @FormerNames("sum") private long total;
 *
 * enum Step { NEW, @FormerNames("HELD") PAUSED }
 * }</pre>
 *
 * <p>A value stored under a former name is read under the current one. The former names are stored with the state, so the earlier
 * release still finds the value after a rollback. Without this annotation, a node refuses what looks like a rename; see {@link Removed}.
 *
 * <p>A field can move within its class hierarchy, or shadow an inherited one, without this annotation.
 * A class that has moved is found by its simple name. For a message, that requires that no other class in the
 * application's bean signatures had that name. A renamed class that a field or collection declares is read as the
 * declared class if the two share a field. A renamed subclass or implementation needs this annotation.
 *
 * <p>A bean claims the children of all its former names. The cluster continues to identify the bean and its declared children by the first
 * former name, so that two releases never run the same singleton twice. Configuration keys use the current name.
 */
@Documented
@Retention(RUNTIME)
@Target({FIELD, TYPE})
public @interface FormerNames {
  /**
   * The former names, oldest first. A class has simple or binary names. On a bean, a name whose last part starts with a capital letter is a
   * class name, which lets releases call each other's children; any other is a {@link Supervised#name() bean name}. A bean without an
   * explicit name derives its former bean names from its former class names.
   *
   * @return names that no other field, constant or bean uses
   */
  String[] value();
}
