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
 * Subscribes an observer to the child events of all nodes, as in
 * {@code @Observes @ClusterWide @ChildStarted ChildEvent}. It applies to {@link ChildStarted},
 * {@link ChildStopped}, {@link ChildCrashed}, {@link ChildGivenUp} and {@link ChildMoved}. Without
 * it, an observer receives only the events of local children.
 *
 * <ul>
 *   <li>Events are fired when the change reaches this node, in order for each child and at most
 *       once per activation.
 *   <li>Events can be missed during rapid restarts or while this node is partitioned.
 *   <li>If a crash terminates a child, only the stop is reported.
 *   <li>Children that were already running when this node joined are not reported as started.
 *   <li>The children of a failed node are reported as stopped when it is evicted, at the latest
 *       when they become active elsewhere.
 * </ul>
 *
 * <p>A node without such an observer does not listen for these changes.
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface ClusterWide {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<ClusterWide> implements ClusterWide {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
