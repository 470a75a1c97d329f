package io.supervised.cdi.definition;

import io.supervised.Supervised;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.child.bean.EntityType;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds {@code @Supervised} on a type, directly or through stereotypes of the application. It uses the container's view of the annotations,
 * which extensions may have changed.
 */
public final class SupervisedAnnotations {

  private SupervisedAnnotations() {}

  public static Optional<Supervised> of(AnnotatedType<?> type) {
    Class<?> bean = type.getJavaClass();
    return find(type.getAnnotations(), new HashSet<>())
        .flatMap(found -> EntityType.of(bean).isPresent()
            ? BeanAnnotations.definition(bean)
            : Optional.of(found));
  }

  private static Optional<Supervised> find(Collection<Annotation> annotations, Set<Class<?>> seen) {
    for (Annotation annotation : annotations) {
      if (annotation instanceof Supervised direct) {
        return Optional.of(direct);
      }
    }
    for (Annotation annotation : annotations) {
      Class<? extends Annotation> kind = annotation.annotationType();
      if (seen.add(kind)) {
        Optional<Supervised> inherited = find(List.of(kind.getDeclaredAnnotations()), seen);
        if (inherited.isPresent()) {
          return inherited;
        }
      }
    }
    return Optional.empty();
  }
}
