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
 * Qualifies the {@link MoveEvent} that is fired when a child becomes active on a different node
 * after a handoff or failover. It is fired on the new node, after {@link ChildStarted}.
 *
 * <pre>{@code
 * void moved(@Observes @ChildMoved MoveEvent move) {
 *   log.info(move.child().name() + " came from " + move.from());
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface ChildMoved {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<ChildMoved> implements ChildMoved {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
