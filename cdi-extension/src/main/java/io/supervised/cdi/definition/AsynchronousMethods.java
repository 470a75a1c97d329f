package io.supervised.cdi.definition;

import io.supervised.engine.base.stub.Declarations;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the annotations with which a container would run the methods of a child outside its mailbox. */
public final class AsynchronousMethods {

  static final Set<String> ANNOTATIONS = Set.of(
      "org.eclipse.microprofile.faulttolerance.Asynchronous",
      "jakarta.enterprise.concurrent.Asynchronous");

  private AsynchronousMethods() {}

  /** One message for each such annotation that the bean uses. */
  public static Stream<String> objections(Class<?> bean) {
    return Declarations.annotationsIn(bean)
        .map(annotation -> annotation.annotationType().getName())
        .filter(ANNOTATIONS::contains)
        .distinct()
        .map(name -> DefinitionLog.LOG.asynchronous(bean.getName(), name));
  }
}
