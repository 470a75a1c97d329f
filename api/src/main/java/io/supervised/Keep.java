package io.supervised;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks a field of a {@link Supervised} bean as part of the child's state. The value is replicated
 * according to {@link Supervised#durability()}, and restored in the next instance after
 * {@code @PostConstruct} and before the first call. For custom snapshots implement {@link Stateful}
 * instead; a bean cannot use both.
 *
 * <p>The field must be neither static nor final. Its value is serialized like a call argument:
 * primitives, strings, collections, records and other serializable types are supported. The whole
 * state is limited to {@code supervised.state.max-size} (default: 1 MiB).
 *
 * <p>Fields are matched by name: a new field retains its initial value, and a removed field is
 * ignored. If a saved value cannot be assigned to its field, the child fails to start.
 *
 * <p>Values are read between calls, but concurrently with a {@link Run} method and
 * {@link Concurrent} calls.
 *
 * @see AfterRestore
 * @see BeforeLastSnapshot
 */
@Documented
@Retention(RUNTIME)
@Target(FIELD)
public @interface Keep {}
