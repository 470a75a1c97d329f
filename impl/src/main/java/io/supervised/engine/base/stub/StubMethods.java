package io.supervised.engine.base.stub;

import static java.util.Comparator.comparing;

import io.supervised.engine.base.failure.Unchecked;
import java.io.ObjectOutputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Selects and orders the methods of a type that a stub handles. */
final class StubMethods {
  /* Included: methods that a subclass in the package of the type can override, including package-private methods,
   *           default methods and all bridges. Some bridges call their target through super, bypassing the stub, and
   *           only the bytecode shows which. Routing a bridge is always correct, because the bridge of the real
   *           instance calls its override.
   * Order:    by signature, not by reflection order, so that nodes with equal classes use the same indexes.
   * Excluded: a package-private method inherited from another package. Only that package can call it, and it then
   *           runs on the stub.
   */

  /** Two methods are equal in this order if one overrides the other or could. */
  static final Comparator<Method> BY_SIGNATURE =
      comparing(Method::getName).thenComparing(StubMethods::descriptor);

  /** {@code equals}, {@code hashCode} and {@code toString}, as {@link Object} declares them. */
  static final List<Method> IDENTITY = Stream.of(Object.class.getMethods())
      .filter(method -> !Modifier.isFinal(method.getModifiers()))
      .sorted(BY_SIGNATURE)
      .toList();

  /** The method of a stub that Java serialization calls. */
  static final String WRITE_REPLACE = "writeReplace";

  private static final Set<String> OWN = Set.of("finalize", WRITE_REPLACE);

  /**
   * Represents {@link #WRITE_REPLACE} to the handler. It is a JDK method, because stubs in one loader may come from
   * several copies of this library.
   */
  static final Method REPLACE_OBJECT = Unchecked.call(
      () -> ObjectOutputStream.class.getDeclaredMethod("replaceObject", Object.class));

  private StubMethods() {}

  /** The methods of a class without {@linkplain StubRules definition errors}, or of an interface; accessible where modules allow. */
  static List<Method> of(Class<?> type) {
    NavigableSet<Method> methods = new TreeSet<>(BY_SIGNATURE);
    for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
      Stream.of(at.getDeclaredMethods())
          .filter(method -> isOverridable(method, type))
          .forEach(methods::add);
    }
    Stream.of(type.getMethods())
        .filter(method -> method.getDeclaringClass().isInterface() && isOverridable(method, type))
        .forEach(methods::add);
    IDENTITY.forEach(methods::remove);
    methods.removeIf(method -> OWN.contains(method.getName()) && method.getParameterCount() == 0);
    methods.forEach(Method::trySetAccessible);
    return List.copyOf(methods);
  }

  /** Whether calls of the method reach the stub first, unless it is final. */
  static boolean isVirtual(Method method, Class<?> type) {
    int modifiers = method.getModifiers();
    return !Modifier.isStatic(modifiers)
        && !Modifier.isPrivate(modifiers)
        && (Modifier.isPublic(modifiers)
            || Modifier.isProtected(modifiers)
            || isInSameRuntimePackage(method.getDeclaringClass(), type));
  }

  static String descriptor(Method method) {
    return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
        .toMethodDescriptorString();
  }

  private static boolean isOverridable(Method method, Class<?> type) {
    return isVirtual(method, type) && !Modifier.isFinal(method.getModifiers());
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isInSameRuntimePackage(Class<?> one, Class<?> other) {
    return one.getClassLoader() == other.getClassLoader()
        && one.getPackageName().equals(other.getPackageName());
  }
}
