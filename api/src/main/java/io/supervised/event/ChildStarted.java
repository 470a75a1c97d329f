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
 * Qualifies the {@link ChildEvent} that is fired on a child's node when the child becomes active,
 * after {@code @PostConstruct} has returned.
 *
 * <pre>{@code
 * void started(@Observes @ChildStarted ChildEvent child) {
 *   log.info(child.name() + " runs on this node");
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface ChildStarted {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<ChildStarted> implements ChildStarted {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
