package io.supervised.engine.codec.reflect;

import io.supervised.Removed;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the fields that hold the value of an object, and whether its class has a serial form of its own. */
public final class ClassLayout {
  private static final Set<String> SERIAL_MEMBERS = Set.of(
      "writeObject",
      "readObject",
      "writeReplace",
      "readResolve",
      "writeExternal",
      "serialPersistentFields");

  private ClassLayout() {}

  /** Whether all fields of a class are the application's own, and none is an enclosing instance or a captured variable. */
  public static boolean isPlain(Class<?> type) {
    return !JdkTypes.isJdkClass(type)
        && !type.isHidden()
        && hierarchy(type).stream()
            .allMatch(at -> !JdkTypes.isJdkClass(at)
                && Stream.of(at.getDeclaredFields())
                    .filter(SignatureClosure::isSerialized)
                    .noneMatch(Field::isSynthetic));
  }

  /** Whether the objects of a class are stored by field. */
  public static boolean isByField(Class<?> type) {
    return isPlain(type) && !hasCustomForm(type);
  }

  public static boolean hasCustomForm(Class<?> type) {
    return Serializable.class.isAssignableFrom(type)
        && hierarchy(type).stream().anyMatch(at -> declaresAny(at, SERIAL_MEMBERS));
  }

  public static boolean declaresAny(Class<?> type, Set<String> members) {
    return Stream.concat(
            Stream.of(type.getDeclaredMethods()).map(Method::getName),
            Stream.of(type.getDeclaredFields()).map(Field::getName))
        .anyMatch(members::contains);
  }

  /** The fields that hold the value of an object: those of the class itself come first, then those of each superclass. */
  public static List<Field> storedFields(Class<?> type) {
    List<Field> fields = hierarchy(type).stream()
        .filter(at -> !JdkTypes.isJdkClass(at))
        .flatMap(at -> Stream.of(at.getDeclaredFields()))
        .filter(SignatureClosure::isSerialized)
        .toList();
    return type.isRecord()
        ? Stream.of(type.getRecordComponents())
            .flatMap(component ->
                fields.stream().filter(field -> field.getName().equals(component.getName())))
            .toList()
        : fields;
  }

  /** The transient instance fields that the source of a class and its superclasses declares. */
  public static List<Field> transientFields(Class<?> type) {
    return hierarchy(type).stream()
        .flatMap(at -> Stream.of(at.getDeclaredFields()))
        .filter(field -> Modifier.isTransient(field.getModifiers())
            && !Modifier.isStatic(field.getModifiers())
            && !field.isSynthetic())
        .toList();
  }

  /** A class and its superclasses, without {@code Object} and {@code Record}. */
  public static List<Class<?>> hierarchy(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type,
            at -> at != null && at != Object.class && at != Record.class,
            Class::getSuperclass)
        .toList();
  }

  /** The fields that a class and its superclasses declare, its own first. */
  public static Stream<Field> declaredFields(Class<?> type) {
    return hierarchy(type).stream().flatMap(each -> Stream.of(each.getDeclaredFields()));
  }

  /** The fields that a class and its superclasses declare as {@link Removed}. */
  public static List<String> removedFields(Class<?> type) {
    return hierarchy(type).stream()
        .flatMap(at -> Stream.ofNullable(at.getAnnotation(Removed.class)))
        .flatMap(removed -> Stream.of(removed.value()))
        .toList();
  }
}
