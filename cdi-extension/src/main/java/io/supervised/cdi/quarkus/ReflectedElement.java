package io.supervised.cdi.quarkus;

import jakarta.enterprise.inject.spi.Annotated;
import jakarta.inject.Qualifier;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link Annotated} by reflection. */
interface ReflectedElement extends Annotated {

  AnnotatedElement element();

  static Set<Annotation> qualifiers(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .filter(annotation -> annotation.annotationType().isAnnotationPresent(Qualifier.class))
        .collect(Collectors.toSet());
  }

  /** Omits supertypes, which validation does not use. */
  @Override
  default Set<Type> getTypeClosure() {
    return Set.of(getBaseType());
  }

  @Override
  default <A extends Annotation> @Nullable A getAnnotation(Class<A> type) {
    return element().getAnnotation(type);
  }

  @Override
  default <A extends Annotation> Set<A> getAnnotations(Class<A> type) {
    return Set.copyOf(List.of(element().getAnnotationsByType(type)));
  }

  @Override
  default Set<Annotation> getAnnotations() {
    return Set.of(element().getAnnotations());
  }

  @Override
  default boolean isAnnotationPresent(Class<? extends Annotation> type) {
    return element().isAnnotationPresent(type);
  }
}
