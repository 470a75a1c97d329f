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
 * Qualifies the {@link DuplicateEvent} that is fired on a node that stops its activation of a child
 * because a newer one runs elsewhere. This happens only with
 * {@code supervised.partition=available}, when the partitions merge after a split brain.
 *
 * <pre>{@code
 * void resolved(@Observes @DuplicateResolved DuplicateEvent event) {
 *   log.warning(event.name() + " was active on two nodes");
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface DuplicateResolved {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<DuplicateResolved> implements DuplicateResolved {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
