package io.supervised.engine.codec.reflect;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes JPA associations by the names of their annotations, because the API is optional. */
public final class JpaAssociations {

  private static final Set<String> COLLECTIONS = Set.of(
      "jakarta.persistence.OneToMany",
      "jakarta.persistence.ManyToMany",
      "jakarta.persistence.ElementCollection");
  private static final Set<String> REFERENCES =
      Set.of("jakarta.persistence.ManyToOne", "jakarta.persistence.OneToOne");

  private JpaAssociations() {}

  /** Whether a provider may put its own object into a field: any mapped collection, or a lazy reference. */
  public static boolean holdsProviderObject(Field field) {
    Stream<Annotation> onGetter = Stream.of(field.getDeclaringClass().getDeclaredMethods())
        .filter(method -> method.getName().equalsIgnoreCase("get" + field.getName()))
        .flatMap(method -> Stream.of(method.getAnnotations()));
    return Stream.concat(Stream.of(field.getAnnotations()), onGetter).anyMatch(mapping -> {
      String name = mapping.annotationType().getName();
      return COLLECTIONS.contains(name) || (REFERENCES.contains(name) && isLazy(mapping));
    });
  }

  private static boolean isLazy(Annotation reference) {
    try {
      return reference.annotationType().getMethod("fetch").invoke(reference)
              instanceof Enum<?> fetch
          && fetch.name().equals("LAZY");
    } catch (ReflectiveOperationException otherApi) {
      throw new IllegalStateException(reference + " has no fetch type", otherApi);
    }
  }
}
