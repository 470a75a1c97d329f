package io.supervised.engine.base.stub;

import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the annotations that make a class a supervised bean. */
public final class BeanAnnotations {

  private BeanAnnotations() {}

  /** The annotation of a class or of one of its stereotypes. */
  public static Optional<SupervisedEntity> entity(Class<?> type) {
    return Optional.ofNullable(find(type, new HashSet<>()));
  }

  private static @Nullable SupervisedEntity find(Class<?> type, Set<Class<?>> seen) {
    SupervisedEntity found = type.getAnnotation(SupervisedEntity.class);
    for (Annotation each : type.getAnnotations()) {
      if (found == null && seen.add(each.annotationType())) {
        found = find(each.annotationType(), seen);
      }
    }
    return found;
  }

  /** The {@code @Supervised} annotation of a class, or the one that its entity annotation stands for, which never expires active children. */
  public static Optional<Supervised> definition(Class<?> type) {
    return entity(type)
        .map(BeanAnnotations::definition)
        .or(() -> Optional.ofNullable(type.getAnnotation(Supervised.class)));
  }

  private static Supervised definition(SupervisedEntity entity) {
    Supervised defaults = SupervisedEntity.class.getAnnotation(Supervised.class);
    return (Supervised) Proxy.newProxyInstance(
        Supervised.class.getClassLoader(),
        new Class<?>[] {Supervised.class},
        (proxy, member, arguments) -> switch (member.getName()) {
          case "name" -> entity.name();
          case "passivateAfter" -> entity.passivateAfter();
          case "maxActive" -> entity.maxActive();
          case "stateVersion" -> entity.stateVersion();
          default -> member.invoke(defaults, arguments);
        });
  }
}
