package io.supervised.cdi.definition;

import io.supervised.engine.base.reflect.Reflection;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the enabled alternatives of the application. They are compared here, since the container resolves nothing before it has all beans,
 * and the beans of this library depend on the result.
 */
public final class Alternatives {

  /** The priority of each alternative; 0, the lowest, if {@code beans.xml} enables it. */
  private final Map<Bean<?>, Integer> priorities = new LinkedHashMap<>();

  /** Records an enabled bean if it is an alternative. */
  public void see(Bean<?> bean, Annotated annotated) {
    if (bean.isAlternative()) {
      Priority priority = annotated.getAnnotation(Priority.class);
      priorities.put(bean, priority == null ? 0 : priority.value());
    }
  }

  /** The alternative that is injected wherever this bean would be. */
  public Optional<Bean<?>> of(Bean<?> bean) {
    int own = priorities.getOrDefault(bean, -1);
    return priorities.entrySet().stream()
        .filter(alternative -> alternative.getValue() > own)
        .<Bean<?>>map(Map.Entry::getKey)
        .filter(alternative -> standsFor(alternative, bean))
        .findFirst();
  }

  private static boolean standsFor(Bean<?> alternative, Bean<?> bean) {
    return alternative.getQualifiers().containsAll(bean.getQualifiers())
        && alternative.getTypes().stream()
            .anyMatch(type -> Reflection.raw(type) == bean.getBeanClass());
  }
}
