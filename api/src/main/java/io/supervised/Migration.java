package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks the method of a bean that converts a state with a lower {@link Supervised#stateVersion()} before it is restored. A bean has at most
 * one, of the form {@code static void migrate(int version, Map<String, Object> state)}.
 *
 * <pre>{@code
 * @Supervised(stateVersion = 1)
 * public class Invoice {
 *   @Keep private BigDecimal euros;   // version 0 had: long cents
 *
 *   @Migration
 *   static void migrate(int version, Map<String, Object> state) {
 *     long cents = ((Number) state.remove("cents")).longValue();
 *     state.put("euros", BigDecimal.valueOf(cents, 2));
 *   }
 * }
 * }</pre>
 *
 * <p>The method changes the tree in place. The root maps the names of the {@link Keep} fields to their values; for a {@link Stateful} bean
 * it has the one key {@code "snapshot"}. An object is a {@code Map} of its fields, with its class name under {@code "@type"}; a collection or
 * array is a {@code List}; an enum constant is its name; an {@code Optional} is its content or null. Maps are maps, and numbers, strings and JDK
 * values keep their types. The method may also put objects of the current classes into the tree. Entries without a field are retained as
 * unknown values, so remove those that are obsolete.
 *
 * <p>The method must be deterministic and free of side effects: the stored state keeps its version, and is migrated at each start, until a
 * call changes it. If the method throws, the child does not start and the stored state is unchanged.
 *
 * <p>A switch between {@link Keep} and {@link Stateful} needs a migration. So does a record whose constructor has begun
 * to normalize a stored component; the method may then be empty. A constructor that changes the value at each restore
 * is never accepted.
 *
 * <p>A migration turns off the checks of fields in Java-serialized values. Without one, the node refuses such a value
 * if it would drop a field that is not listed in {@link Removed}; for a class with its own serial form, only if that
 * also has a new field and does not call {@code readFields}. If the whole state is Java-serialized, it also refuses a
 * new field, which would be zero instead of its initial value.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Migration {}
