package io.supervised.engine.state.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.state.tree.Name;
import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.Shape;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the objects of one class are taken apart and created. Thread-safe. */
final class ClassModel {
  private static final Set<String> SERIAL_MEMBERS = Set.of(
      "writeObject",
      "readObject",
      "writeReplace",
      "readResolve",
      "writeExternal",
      "serialPersistentFields");

  private final Class<?> type;
  private final List<Field> fields;
  private final Shape shape;
  private final Map<Object, Shape> constants = new LinkedHashMap<>();
  private final @Nullable Constructor<?> constructor;
  private volatile @Nullable Constructor<?> allocator;

  ClassModel(Class<?> type) {
    this.type = type;
    this.fields = type.isEnum() ? List.of() : storedFields(type);
    boolean byField = StateSerialization.isPlain(type)
        && !hasCustomForm(type)
        && fields.stream().allMatch(Field::trySetAccessible);
    Name name = BeanSchema.name(type.getName(), type);
    if (type.isArray()) {
      shape = Shape.of(NodeKind.LIST, type.getName());
    } else if (type.isEnum()) {
      shape = new Shape(NodeKind.ENUM, name, List.of(), relatives(type));
      addConstants();
    } else {
      shape = byField
          ? new Shape(NodeKind.OBJECT, name, names(fields), relatives(type))
          : Shape.of(NodeKind.SERIALIZED, type.getName());
    }
    Class<?>[] parameters = type.isRecord()
        ? fields.stream().map(Field::getType).toArray(Class<?>[]::new)
        : new Class<?>[0];
    constructor = Stream.of(type.getDeclaredConstructors())
        .filter(each -> byField
            && Arrays.equals(each.getParameterTypes(), parameters)
            && each.trySetAccessible())
        .findFirst()
        .orElse(null);
  }

  private void addConstants() {
    for (Object constant : type.getEnumConstants()) {
      String name = ((Enum<?>) constant).name();
      constants.put(constant, shape.withFields(List.of(BeanSchema.name(name, field(type, name)))));
    }
  }

  private static Field field(Class<?> type, String name) {
    try {
      return type.getDeclaredField(name);
    } catch (NoSuchFieldException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** A serializable class has the same stored fields as in Java serialization. */
  static List<Field> storedFields(Class<?> type) {
    if (type.isRecord()) {
      return Stream.of(type.getRecordComponents())
          .map(component -> field(type, component.getName()))
          .toList();
    }
    return StateSerialization.hierarchy(type).stream()
        .filter(at -> !StateSerialization.isJdk(at) && isSerializable(at) == isSerializable(type))
        .flatMap(at -> Stream.of(at.getDeclaredFields()))
        .filter(field ->
            !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
        .toList();
  }

  private static List<Name> names(List<Field> fields) {
    Set<String> taken = new HashSet<>();
    List<Name> names = new ArrayList<>();
    for (Field field : fields) {
      String name = field.getName();
      while (!taken.add(name)) {
        name = "super." + name;
      }
      names.add(BeanSchema.name(name, field));
    }
    return names;
  }

  private static boolean isSerializable(Class<?> type) {
    return Serializable.class.isAssignableFrom(type);
  }

  private static boolean hasCustomForm(Class<?> type) {
    return isSerializable(type)
        && StateSerialization.hierarchy(type).stream()
            .flatMap(at -> Stream.concat(
                Stream.of(at.getDeclaredMethods()).map(Method::getName),
                Stream.of(at.getDeclaredFields()).map(Field::getName)))
            .anyMatch(SERIAL_MEMBERS::contains);
  }

  private static List<Integer> relatives(Class<?> type) {
    return supertypes(type)
        .flatMap(ClassModel::withPermitted)
        .filter(other -> other != type && !Modifier.isAbstract(other.getModifiers()))
        .map(ClassModel::nameHash)
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.<Class<?>>concat(
            Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(parent -> !StateSerialization.isJdk(parent))
        .flatMap(parent -> Stream.concat(Stream.of(parent), supertypes(parent)));
  }

  static Stream<Class<?>> withPermitted(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        type.isSealed() && !type.isEnum()
            ? Stream.of(type.getPermittedSubclasses()).flatMap(ClassModel::withPermitted)
            : Stream.empty());
  }

  static int nameHash(Class<?> type) {
    return type.getSimpleName().hashCode() & 0xffff;
  }

  Class<?> type() {
    return type;
  }

  Shape shape() {
    return shape;
  }

  List<Field> fields() {
    return fields;
  }

  /** The shape of each constant of an enum. */
  Map<Object, Shape> constants() {
    return constants;
  }

  /**
   * Creates an object that is no record. A serializable one is created as by Java serialization, unless it has new fields.
   *
   * @param needsDefaults whether some fields have no stored value, and so keep that of the constructor without parameters
   */
  Object allocate(boolean needsDefaults) throws ReflectiveOperationException {
    if (constructor != null && (needsDefaults || !isSerializable(type))) {
      return constructor.newInstance();
    }
    Constructor<?> known = allocator;
    if (known == null) {
      // By reflection, because javac warns of each mention.
      Class<?> factory = Class.forName("sun.reflect.ReflectionFactory", true, null);
      Class<?> base = StateSerialization.hierarchy(type).stream()
          .filter(at -> isSerializable(type) && !isSerializable(at))
          .findFirst()
          .orElse(Object.class);
      known = (Constructor<?>) factory
          .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
          .invoke(
              factory.getMethod("getReflectionFactory").invoke(null),
              type,
              base.getDeclaredConstructor());
      allocator = known;
    }
    return known.newInstance();
  }

  /** Creates a record from values by component index. A new component is zero or null, or empty if the constructor refuses null. */
  Object construct(Map<Integer, @Nullable Object> values) throws ReflectiveOperationException {
    try {
      return construct(values, false);
    } catch (InvocationTargetException refused) {
      if (values.size() == fields.size()) {
        throw refused;
      }
      return construct(values, true);
    }
  }

  private Object construct(Map<Integer, @Nullable Object> values, boolean emptyCollections)
      throws ReflectiveOperationException {
    @Nullable Object[] arguments = new Object[fields.size()];
    for (int at = 0; at < arguments.length; at++) {
      arguments[at] = values.containsKey(at)
          ? values.get(at)
          : initialValue(fields.get(at).getType(), emptyCollections);
    }
    return requireNonNull(constructor).newInstance(arguments);
  }

  private static @Nullable Object initialValue(Class<?> type, boolean emptyCollections) {
    WrapperType wrapper = WrapperType.forClass(type);
    if (wrapper != null) {
      return wrapper.around(null);
    } else if (emptyCollections
        && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))) {
      return requireNonNull(ContainerType.choose(ContainerType.kind(type), "", type))
          .empty(null);
    }
    return Array.get(Array.newInstance(type, 1), 0);
  }
}
