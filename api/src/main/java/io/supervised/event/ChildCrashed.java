package io.supervised.event;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Qualifier;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Qualifies the {@link CrashEvent} that is fired on a child's node after a crash, once the
 * supervisor has decided whether to restart, give up or terminate the child.
 *
 * <pre>{@code
 * void crashed(@Observes @ChildCrashed CrashEvent crash) {
 *   log.warning(crash.child().name() + " crashed: " + crash.reason());
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface ChildCrashed {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<ChildCrashed> implements ChildCrashed {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
