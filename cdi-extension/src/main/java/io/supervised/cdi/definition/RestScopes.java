package io.supervised.cdi.definition;

import io.supervised.engine.base.stub.Declarations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import java.lang.annotation.Annotation;
import java.util.Set;
import java.util.function.Predicate;

/** Removes the default scope that a JAX-RS runtime gives a supervised resource, whose life cycle the supervisor manages. */
public final class RestScopes {

  private static final Set<Class<?>> DEFAULTS =
      Set.of(RequestScoped.class, ApplicationScoped.class);

  private RestScopes() {}

  /** A scope in the source remains, and is a definition error. */
  public static void removeDefault(ProcessAnnotatedType<?> event) {
    Class<?> type = event.getAnnotatedType().getJavaClass();
    Predicate<Annotation> added = each -> DEFAULTS.contains(each.annotationType())
        && !type.isAnnotationPresent(each.annotationType());
    if (event.getAnnotatedType().getAnnotations().stream().anyMatch(added)
        && Declarations.annotationsIn(type)
            .anyMatch(each -> each.annotationType().getName().equals("jakarta.ws.rs.Path"))) {
      event.configureAnnotatedType().remove(added).add(Dependent.Literal.INSTANCE);
    }
  }
}
