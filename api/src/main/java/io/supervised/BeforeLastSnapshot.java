package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks a method that runs when an instance stops gracefully, as for passivation, a move, a restart or a shutdown: after its last call and
 * before its last snapshot and {@code @PreDestroy}. What it writes to the kept state is saved. It does not run after a crash.
 *
 * <pre>{@code
 * @Keep private Instant stoppedAt;
 *
 * @BeforeLastSnapshot
 * void noteStop() {
 *   stoppedAt = Instant.now();
 * }
 * }</pre>
 *
 * <p>The bean must have {@link Keep} fields or be {@link Stateful}. The method must have no parameters and be neither private nor static. It
 * counts towards {@link Supervised#shutdownTimeout()}. If it throws, the failure is logged and the state from before the method is saved.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface BeforeLastSnapshot {}
