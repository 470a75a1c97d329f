package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Passes the arguments, results and exceptions of local calls by reference.
 *
 * <pre>{@code
 * @ByReference
 * public int checksum(byte[] document) {
 *   return Arrays.hashCode(document);
 * }
 * }</pre>
 *
 * <p>By default, mutable objects are copied even when caller and child are on the same node, so
 * that a call behaves the same wherever the child runs. With this annotation a local call is
 * cheaper and accepts objects that are not serializable, but caller and child share those objects.
 * A remote call still serializes them, and fails with {@link SerializationException} if it cannot.
 *
 * <p>On a bean class or interface, the annotation applies to all methods that the type declares. It
 * takes effect whether the child is called through its class or an interface. Calls through an
 * interface that several supervised beans implement use only the annotations of that interface.
 *
 * <p>A local call replaces the instance of a child with its stub only if the instance is itself the argument or result.
 * An instance inside another object is shared as it is, so pass a stub there.
 */
@Documented
@Retention(RUNTIME)
@Target({METHOD, TYPE})
public @interface ByReference {}
