package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Sets the time limit of a call, from invocation to completion. On expiry the caller gets
 * {@link NotExecutedException} or {@link OutcomeUnknownException}; see {@link Child}. Default:
 * {@code supervised.call.deadline} (5 seconds).
 *
 * <pre>{@code
 * @Deadline("10m")
 * public void rebuildIndex() { ... }
 * }</pre>
 *
 * <p>On a bean class or interface, the annotation applies to all methods that the type declares. A
 * method's annotation overrides that of a type, a class overrides its interfaces, and
 * {@link Child#within} overrides all of them. It takes effect whether the child is called through
 * its class or an interface. Calls through an interface that several supervised beans implement use
 * only the annotations of that interface.
 */
@Documented
@Retention(RUNTIME)
@Target({METHOD, TYPE})
public @interface Deadline {

  /**
   * The time limit. An invalid value fails the deployment.
   *
   * @return a positive duration such as {@code 30s} or {@code PT30S}
   */
  String value();
}
