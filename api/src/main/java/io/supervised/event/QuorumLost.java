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
 * Qualifies the {@link QuorumEvent} that is fired locally when this node loses quorum. The node
 * stops its children so that they can fail over, and calls throw
 * {@link io.supervised.QuorumLostException}. The application keeps running, and
 * {@link QuorumRegained} follows once enough nodes are reachable.
 *
 * <pre>{@code
 * void lost(@Observes @QuorumLost QuorumEvent event) {
 *   log.warning("No quorum; the last known members are " + event.members());
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface QuorumLost {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<QuorumLost> implements QuorumLost {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
