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
 * <pre>{@code
 * @Supervised
 * public class Counter {
 *   @Keep private int count;
 *
 *   public int next() {
 *     return ++count;
 *   }
 * }
 * }</pre>
 *
 * <p>The field must be neither static nor final. Primitives, JDK value types, collections, enums,
 * records, plain classes and serializable types are supported, with inherited fields, shared
 * references and cycles. A call that leaves any other value in the state fails. The whole state is
 * limited to {@code supervised.state.max-size} (default: 1 MiB).
 *
 * <p>The deployment fails if a method changes a field of such a bean that is not kept. Declare a
 * cache as {@code transient}. An assignment counts as a change, also within the field's object, and so does a mutator
 * of an array or of the JDK's collections, atomics and string builders. These fields need no modifier:
 *
 * <ul>
 *   <li>injected fields;
 *   <li>fields that each instance rebuilds in {@link AfterRestore}, {@code restore}, the work loop or the {@code run}
 *       method of a workflow, or that {@code @PostConstruct} fills with more than a constant or an empty collection;
 *   <li>buffers that a {@link BeforeLastSnapshot} method reads;
 *   <li>resources, which are {@code AutoCloseable}, {@code Executor}, {@code Future}, {@link Scheduled} and {@code Thread}.
 * </ul>
 *
 * <p>Fields are matched by name or {@link FormerNames}, at any depth. A new field keeps its initial
 * value, and the value of a removed field is retained for a rollback. If a saved value does not fit
 * its field, or may belong to a renamed one, the child does not start and the state is unchanged; see {@link Migration}
 * and {@link Removed}.
 *
 * <p>The first call can store a new field, even a {@link ReadOnly} call. A new component of a record is zero, null or
 * an empty {@code Optional}, or an empty collection if the record rejects null. If a release initializes a field with
 * another collection class or comparator, the stored collection is converted, unless the application had replaced the
 * initial one with one of another class or order.
 *
 * <p>A value with a {@link io.supervised.spi.ValueAdapter} is converted if its field's type changes from the adapter's
 * form to the adapted class or back. The adapter of the declared type also reads the form of a class that was renamed
 * or replaced.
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
