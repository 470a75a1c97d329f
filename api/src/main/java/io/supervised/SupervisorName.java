package io.supervised;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.inject.Qualifier;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Selects a named supervisor for injection. The deployment fails unless
 * {@code supervised.supervisors} lists the name.
 *
 * <pre>{@code
 * @Inject @SupervisorName("orders") Supervisor orders;
 * }</pre>
 *
 * <p>Named supervisors share the cluster's nodes and the application's beans. Each has its own
 * namespace and cannot list, call or stop the children of another. Messages, events and logs
 * qualify a child's name, as in {@code orders:cart-42}. Children that beans declare belong to the
 * default supervisor, which has no name.
 *
 * <p>Supervisors share all configuration, except that {@code supervised.supervisors.<name>.call.deadline} overrides the
 * default call deadline.
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({FIELD, PARAMETER, METHOD})
public @interface SupervisorName {

  /**
   * The supervisor's name.
   *
   * @return one of {@code supervised.supervisors}
   */
  String value();
}
