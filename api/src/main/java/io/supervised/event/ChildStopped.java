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
 * Qualifies the {@link ChildEvent} that is fired on a child's node after {@code @PreDestroy}, when
 * the child has stopped, moved away, exited or crashed. If the node itself fails, only
 * {@link ClusterWide} observers are notified.
 *
 * <pre>{@code
 * void stopped(@Observes @ChildStopped ChildEvent child) {
 *   log.info(child.name() + " has stopped");
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface ChildStopped {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<ChildStopped> implements ChildStopped {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
