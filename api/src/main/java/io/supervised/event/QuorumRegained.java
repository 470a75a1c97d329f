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
 * Qualifies the {@link QuorumEvent} that is fired locally when this node regains quorum after
 * {@link QuorumLost}. The node runs children again, though not necessarily the same ones.
 *
 * <pre>{@code
 * void regained(@Observes @QuorumRegained QuorumEvent event) {
 *   log.info("The members are " + event.members());
 * }
 * }</pre>
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface QuorumRegained {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<QuorumRegained> implements QuorumRegained {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
