package io.supervised.engine.base.stub;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that a class can have a stub. */
public final class StubRules {

  private StubRules() {}

  /**
   * Returns the reasons why a class cannot have a stub of its own type, one sentence each, with the remedy. An
   * interface is also rejected: it can have a stub, but no instances.
   *
   * @return an empty list if the class is valid
   */
  public static List<String> definitionErrors(Class<?> type) {
    String kind = kindOtherThanClass(type);
    if (kind != null) {
      return List.of(type.getTypeName() + " is " + kind + ": use a class");
    }
    List<String> definitionErrors = new ArrayList<>();
    checkDeclaration(type, definitionErrors);
    for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
      checkFinalMethods(at, type, definitionErrors);
      checkPublicFields(at, definitionErrors);
    }
    return List.copyOf(definitionErrors);
  }

  private static @Nullable String kindOtherThanClass(Class<?> type) {
    if (type.isAnnotation()) {
      return "an annotation";
    } else if (type.isInterface()) {
      return "an interface";
    } else if (Enum.class.isAssignableFrom(type)) {
      return "an enum";
    } else if (type.isRecord()) {
      return "a record";
    } else if (type.isArray() || type.isPrimitive()) {
      return "an array or primitive";
    }
    return null;
  }

  private static void checkDeclaration(Class<?> type, List<String> definitionErrors) {
    String name = type.getTypeName();
    int modifiers = type.getModifiers();
    if (Modifier.isAbstract(modifiers)) {
      definitionErrors.add(name + " is abstract: make it concrete, or use a concrete subclass");
    }
    if (Modifier.isFinal(modifiers)) {
      definitionErrors.add(name + " is final: remove final, since a stub is a subclass");
    }
    if (type.isSealed()) {
      definitionErrors.add(name
          + " is sealed: declare it non-sealed or without permits, since a stub is a subclass");
    }
    if (type.isLocalClass() || type.isAnonymousClass()) {
      definitionErrors.add(
          name + " is declared inside a method: make it a top-level class or a static nested one");
    } else if (type.isMemberClass() && !Modifier.isStatic(modifiers)) {
      definitionErrors.add(
          name + " is an inner class, which needs an enclosing instance: make it static");
    }
  }

  private static void checkFinalMethods(
      Class<?> declaring, Class<?> type, List<String> definitionErrors) {
    Stream.of(declaring.getDeclaredMethods())
        .filter(method -> Modifier.isFinal(method.getModifiers()))
        .filter(method -> StubMethods.isVirtual(method, type))
        .sorted(StubMethods.BY_SIGNATURE)
        .map(method -> "method " + nameOf(method)
            + " is final and would run on the stub: remove final, or make it private")
        .forEach(definitionErrors::add);
  }

  private static void checkPublicFields(Class<?> declaring, List<String> definitionErrors) {
    Stream.of(declaring.getDeclaredFields())
        .filter(field -> Modifier.isPublic(field.getModifiers()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .sorted(Comparator.comparing(Field::getName))
        .map(field -> "field " + nameOf(field)
            + " is public, so callers would access the field of the stub: make it private and"
            + " add an accessor")
        .forEach(definitionErrors::add);
  }

  private static String nameOf(Member member) {
    String name = member.getDeclaringClass().getTypeName() + "." + member.getName();
    if (!(member instanceof Method method)) {
      return name;
    }
    return Stream.of(method.getParameterTypes())
        .map(Class::getTypeName)
        .collect(Collectors.joining(", ", name + "(", ")"));
  }
}
