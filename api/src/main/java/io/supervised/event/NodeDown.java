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
 * Qualifies the {@link io.supervised.ClusterNode} event that is fired when a member leaves, fails
 * or is evicted as unreachable. Every remaining node fires it once per incarnation, after
 * the corresponding {@link NodeUp}. A child that fails over also receives it for its former node.
 * {@link io.supervised.Supervisor#departureOf} tells whether the node has left or failed.
 *
 * <pre>{@code
 * void down(@Observes @NodeDown ClusterNode node) {
 *   log.warning(node.name() + " is no longer a member");
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface NodeDown {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<NodeDown> implements NodeDown {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
