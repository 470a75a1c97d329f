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
 * Qualifies the {@link GivenUpEvent} that is fired on a child's node when the child exceeds its
 * restart limit. It does not run until {@link io.supervised.Supervisor#restartChild} is called or a
 * node joins.
 *
 * <pre>{@code
 * void givenUp(@Observes @ChildGivenUp GivenUpEvent event) {
 *   log.severe(event.child().name() + " was given up: " + event.reason());
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface ChildGivenUp {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<ChildGivenUp> implements ChildGivenUp {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
