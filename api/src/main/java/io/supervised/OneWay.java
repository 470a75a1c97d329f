package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks a fire-and-forget method: calling it on an injected bean or a {@link Child#proxy} behaves
 * like {@link Child#cast}. The caller does not wait, and an exception of the method is only logged.
 * An accepted call waits in the mailbox for any time, unless a {@link Deadline} or {@link Child#within} applies.
 * The method must return {@code void}; otherwise the deployment fails.
 *
 * <pre>{@code
 * @OneWay
 * public void welcome(String address) { ... }
 * }</pre>
 *
 * <p>The annotation can be on the bean class's method or on an interface's. It takes effect whether
 * the child is called through its class or an interface. Calls through an interface that several
 * supervised beans implement use only the annotations of that interface.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface OneWay {}
