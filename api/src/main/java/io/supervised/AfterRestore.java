package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Marks a method that runs once the kept state is in place: after {@code @PostConstruct} and before the first call, timer or work loop of each
 * instance, including the first one, which has nothing to restore. Use it to rebuild derived fields or to schedule tasks from the state.
 *
 * <pre>{@code
 * @Keep private List<Integer> readings = new ArrayList<>();
 * private long sum;
 *
 * @AfterRestore(onRollback = true)
 * void rebuild() {
 *   sum = readings.stream().mapToLong(Integer::longValue).sum();
 * }
 * }</pre>
 *
 * <p>The bean must have {@link Keep} fields or be {@link Stateful}. The method must have no parameters and be neither private nor static.
 * Methods of superclasses run first. If it throws, the start fails and the saved state stays as it is.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface AfterRestore {
  /**
   * Whether the method also runs after a rollback has changed the state of a running instance. Default: false.
   *
   * @return true for a method that rebuilds derived fields and can run repeatedly
   */
  boolean onRollback() default false;
}
