package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import io.supervised.engine.base.stub.Declarations;
import jakarta.enterprise.inject.Default;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.Principal;
import java.util.List;
import java.util.stream.Stream;

/** Replaces the container's {@link Principal} in a child, because no portable API sets the container's user. */
record CallerPrincipal(CallerIdentity caller) implements Principal {

  @Override
  public String getName() {
    return caller.name().orElse("anonymous");
  }

  @Override
  public String toString() {
    return getName();
  }

  /** The fields of a bean that receive the container's principal: directly, or through a constructor or initializer. */
  static List<Field> fieldsOf(Class<?> bean) {
    List<Class<?>> types = Declarations.typesOf(bean);
    boolean byParameter = types.stream()
        .flatMap(type -> Stream.<Executable>concat(
            Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods())))
        .filter(member -> member.isAnnotationPresent(Inject.class))
        .flatMap(member -> Stream.of(member.getParameters()))
        .anyMatch(parameter -> parameter.getType() == Principal.class && isUnqualified(parameter));
    List<Field> fields = types.stream()
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .filter(
            field -> field.getType() == Principal.class && !Modifier.isStatic(field.getModifiers()))
        .toList();
    // With several fields, it is unknown which one stores the parameter.
    return fields.stream()
        .filter(field -> field.isAnnotationPresent(Inject.class)
            ? isUnqualified(field)
            : byParameter && fields.size() == 1)
        .toList();
  }

  private static boolean isUnqualified(AnnotatedElement point) {
    return Stream.of(point.getAnnotations())
        .map(Annotation::annotationType)
        .noneMatch(type -> type != Default.class && type.isAnnotationPresent(Qualifier.class));
  }
}
