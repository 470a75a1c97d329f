package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import io.supervised.cdi.inject.ForwardingTarget;
import io.supervised.cdi.inject.RealInstance;
import io.supervised.engine.base.stub.Declarations;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.Principal;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Replaces the container's {@link Principal} in the beans that run in a child, because no portable API sets the container's user.
 *
 * @param inChild whether the thread runs the code of a child
 * @param replaced answers for any other code
 */
@SuppressWarnings("serial") // writeReplace substitutes the container's object
public record CallerPrincipal(CallerIdentity caller, BooleanSupplier inChild, Principal replaced)
    implements Principal, Serializable {

  @Override
  public String getName() {
    return inChild.getAsBoolean() ? caller.name().orElse("anonymous") : replaced.getName();
  }

  @Override
  public String toString() {
    return getName();
  }

  /** A session, which no child uses, may hold a bean of the same class. */
  private Object writeReplace() {
    return replaced;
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
    return isUnqualified(Stream.of(point.getAnnotations()));
  }

  static boolean isUnqualified(Stream<Annotation> annotations) {
    return annotations
        .map(Annotation::annotationType)
        .noneMatch(type -> type != Default.class
            && type != Any.class
            && type.isAnnotationPresent(Qualifier.class));
  }

  /** Has the principals of an ordinary bean replaced after each injection, if a child can reach that bean. */
  public static <T> void install(ProcessInjectionTarget<T> event, Supplier<CallContexts> calls) {
    Class<T> type = event.getAnnotatedType().getJavaClass();
    if (event.getInjectionTarget().getInjectionPoints().stream()
        .anyMatch(point -> point.getType() == Principal.class)) {
      event.setInjectionTarget(
          new Replacing<>(event.getInjectionTarget(), type, fieldsOf(type), calls));
    }
  }

  private record Replacing<T>(
      InjectionTarget<T> real, Class<T> type, List<Field> fields, Supplier<CallContexts> calls)
      implements ForwardingTarget<T> {
    @Override
    public void inject(T instance, CreationalContext<T> context) {
      real.inject(instance, context);
      calls.get().replacePrincipals(type, RealInstance.of(instance, type), fields);
    }
  }
}
