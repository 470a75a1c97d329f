package io.supervised;

import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks the parameter that is the idempotency key of a call, with the guarantees of {@link Child#withIdempotencyKey}. It applies to
 * injected stubs, proxies and {@link Child} references; a key set on the reference takes precedence. If the call has no key because the
 * argument is null, it throws an {@link IllegalArgumentException} and does not run.
 *
 * <pre>{@code
 * public void deposit(@IdempotencyKey String transferId, long cents) {
 *   balance += cents;   // once for each transfer, however often the call is repeated
 * }
 * }</pre>
 *
 * <p>On a {@link UnitOfWork} method, also that of an ordinary bean, the key protects the whole unit: a repetition
 * returns the stored result, and a unit that is rolled back leaves the key unused. Each ordinary bean has its own keys,
 * which are retained for 24 hours by default. Do not pass the key on to the entities of the unit.
 *
 * <p>The node compares the arguments of a repetition field by field, without {@code equals}. It ignores collection
 * classes, the order of sets and maps, the width of integers, and a field that caches {@code hashCode}; declare any
 * other cache as {@code transient}.
 *
 * <p>A call that has changed nothing and failed with a {@link SupervisedException} leaves its key unused. A stored
 * exception retains its message, fields and causes, but not its stack trace. If a release has removed or renamed one of
 * its fields, the repetition gets a {@link ChildFailedException}. If the child may have been deleted with its keys
 * during a failover, the node does not repeat the call on a successor, and throws {@link OutcomeUnknownException}.
 *
 * <p>A method may have one such parameter, of type {@code String}, {@code UUID}, {@code long} or {@code int}, or their wrappers; otherwise
 * the deployment fails. If several beans implement the interface by which a child is called, annotate the interface.
 */
@Documented
@Retention(RUNTIME)
@Target(ElementType.PARAMETER)
public @interface IdempotencyKey {}
