package io.supervised.cdi.broadcast;

import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;

/**
 * Keeps Quarkus from notifying a cluster-wide or durable observer when the application fires an event, which has not been committed by then. The build
 * adds it to those observers, because CDI Lite cannot wrap them.
 */
@Qualifier
@Retention(RUNTIME)
public @interface Received {

  /** The instance of the qualifier. */
  final class Literal extends AnnotationLiteral<Received> implements Received {

    private static final long serialVersionUID = 1L;

    public static final Literal INSTANCE = new Literal();

    private Literal() {}
  }
}
