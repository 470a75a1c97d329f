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
 * Qualifies the {@link io.supervised.ClusterNode} event that is fired on every node when a member
 * joins. A joining node fires it for itself and for each existing member, oldest first. It is
 * fired once per incarnation, before {@link NodeDown}.
 *
 * <pre>{@code
 * void joined(@Observes @NodeUp ClusterNode node) {
 *   log.info(node.name() + " has joined");
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface NodeUp {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<NodeUp> implements NodeUp {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
