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
 * Qualifies the {@link StateEvent} that is fired when an older state of a child is discarded in
 * favour of a newer one. This happens if the node that held it was partitioned for longer than
 * {@code supervised.quorum.wait-for-silent}, or was stopped with the state in its store, while the
 * other nodes restarted the cluster without it. An observer can merge the two states, for example
 * by calling the child; otherwise the older one is lost.
 *
 * <pre>{@code
 * void discarded(@Observes @StateDiscarded StateEvent event) {
 *   log.warning("An older state of " + event.name() + " was discarded");
 * }
 * }</pre>
 *
 * <p>Each node that held the older state fires the event a few seconds after it rejoins, or when
 * the child next saves its state. The node that runs the child fires it for a state that a host
 * brings from its directory after the child has started, and each later activation repeats it until
 * the child has saved its own state. An observer must therefore be idempotent. The event can be
 * lost if its node stops first. A state that cannot be deserialized is reported in the log instead.
 */
@Qualifier
@Documented
@Retention(RUNTIME)
@Target({TYPE, FIELD, PARAMETER, METHOD})
public @interface StateDiscarded {

  /** Supports inline instantiation of the qualifier. */
  final class Literal extends AnnotationLiteral<StateDiscarded> implements StateDiscarded {

    private static final long serialVersionUID = 1L;

    /** The shared instance. */
    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
