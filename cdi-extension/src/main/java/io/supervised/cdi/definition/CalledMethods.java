package io.supervised.cdi.definition;

import io.supervised.ByReference;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.Stateful;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the methods of a bean whose arguments and results are probably serialized, for the warnings at deployment. */
public final class CalledMethods {

  /** The container calls a method with one of these with objects of its own. */
  private static final Set<String> CALLBACKS = Set.of(
      "Inject",
      "Resource",
      "PersistenceContext",
      "AroundInvoke",
      "AroundTimeout",
      "Timeout",
      "Schedule",
      "Schedules",
      "Scheduled");

  private CalledMethods() {}

  /** Those that are at least as visible as the bean's class, and message handlers; others are usually helpers. */
  public static List<Method> of(Class<?> bean) {
    return MethodTable.of(bean).all().values().stream()
        .filter(method -> !method.isSynthetic() && !isCallback(bean, method))
        .filter(method -> Modifier.isPublic(method.getModifiers())
            || !Modifier.isPublic(bean.getModifiers())
            || Declarations.of(bean, method).onMethod(Receive.class).isPresent())
        .filter(method ->
            Declarations.of(bean, method).onMethodOrType(ByReference.class).isEmpty())
        .sorted(Comparator.comparing(Method::toString))
        .toList();
  }

  private static boolean isCallback(Class<?> bean, Method method) {
    return Declarations.of(bean, method).onMethod(Run.class).isPresent()
        || (Stateful.class.isAssignableFrom(bean)
            && Set.of("snapshot", "restore").contains(method.getName()))
        || Stream.of(method.getAnnotations())
            .map(Annotation::annotationType)
            .map(Class::getSimpleName)
            .anyMatch(CALLBACKS::contains);
  }
}
