package io.supervised.junit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import java.lang.annotation.Annotation;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** Runs session beans as plain CDI beans, without the services of an EJB container. The EJB API is optional, hence the names. */
class SessionBeans implements Extension {

  private static final String STATEFUL = "jakarta.ejb.Stateful";
  private static final Set<String> SHARED =
      Set.of("jakarta.ejb.Stateless", "jakarta.ejb.Singleton");

  /** The annotations that make a class a bean in a server. */
  static Set<Class<?>> annotations(ClassLoader loader) {
    try {
      Set<Class<?>> annotations = new HashSet<>(Set.of(loader.loadClass(STATEFUL)));
      for (String name : SHARED) {
        annotations.add(loader.loadClass(name));
      }
      return Collections.unmodifiableSet(annotations);
    } catch (ClassNotFoundException noEjb) {
      return Set.of();
    }
  }

  /** A normal scope permits circular references, as between EJBs. */
  <T> void scope(@Observes ProcessAnnotatedType<T> event, BeanManager container) {
    Set<Annotation> annotations = event.getAnnotatedType().getAnnotations();
    if (annotations.stream()
            .anyMatch(each -> SHARED.contains(each.annotationType().getName()))
        && annotations.stream().noneMatch(each -> container.isScope(each.annotationType()))) {
      event.configureAnnotatedType().add(ApplicationScoped.Literal.INSTANCE);
    }
  }
}
