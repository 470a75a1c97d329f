package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the objects of one class are taken apart and created. Thread-safe. */
final class ClassModel {

  private final Class<?> type;
  private final List<Field> fields;
  private final Shape shape;
  private final Map<Object, Shape> constants = new LinkedHashMap<>();
  private final @Nullable Constructor<?> constructor;
  private final int serialFields;

  /** Whether every object is created by {@link #constructor}, and not as by Java serialization. */
  private final boolean constructed;

  private volatile @Nullable Constructor<?> allocator;
  private volatile boolean constructorChecked;

  /** With {@code stored}, the shape records the initial collections, so that a later release can detect that it has changed them. */
  ClassModel(Class<?> type, boolean stored) {
    this.type = type;
    this.fields = type.isEnum() ? List.of() : storedFields(type);
    this.serialFields = (int) fields.stream()
        .filter(field -> isSerializable(field.getDeclaringClass()) == isSerializable(type))
        .count();
    boolean byField =
        StateSerialization.isByField(type) && fields.stream().allMatch(Field::trySetAccessible);
    Class<?>[] parameters = type.isRecord()
        ? fields.stream().map(Field::getType).toArray(Class<?>[]::new)
        : new Class<?>[0];
    constructor = byField
        ? constructor(type, parameters).filter(Constructor::trySetAccessible).orElse(null)
        : null;
    // In a call, a serializable class keeps the rule of Java serialization, on which programs rely.
    boolean hasTransient =
        byField && stored && !StateSerialization.transientFields(type).isEmpty();
    boolean hasCollections =
        byField && stored && fields.stream().map(Field::getType).anyMatch(ClassModel::isContainer);
    Object sample = hasCollections || (hasTransient && isSerializable(type)) ? sample() : null;
    constructed = !isSerializable(type) || (hasTransient && sample != null);
    Name name = BeanSchema.name(type.getName(), type);
    if (type.isArray()) {
      shape = Shape.of(NodeKind.LIST, type.getName());
    } else if (type.isEnum()) {
      shape = new Shape(NodeKind.ENUM, name, List.of(), relatives(type));
      addConstants();
    } else {
      shape = byField
          ? new Shape(NodeKind.OBJECT, name, names(stored ? sample : null), relatives(type))
          : Shape.of(NodeKind.SERIALIZED, type.getName());
    }
  }

  private static Optional<Constructor<?>> constructor(Class<?> type, Class<?>... parameters) {
    return Stream.of(type.getDeclaredConstructors())
        .filter(each -> Arrays.equals(each.getParameterTypes(), parameters))
        .findFirst();
  }

  /** A new object; null if the class has no usable constructor without parameters. */
  private @Nullable Object sample() {
    try {
      return constructor == null || type.isRecord() ? null : constructor.newInstance();
    } catch (ReflectiveOperationException notMeantToBeCalled) {
      return null;
    }
  }

  static boolean isContainer(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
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

  /** The fields of the class itself come first, then those of each superclass. */
  static List<Field> storedFields(Class<?> type) {
    if (type.isRecord()) {
      return Stream.of(type.getRecordComponents())
          .map(component -> field(type, component.getName()))
          .toList();
    }
    return StateSerialization.hierarchy(type).stream()
        .filter(at -> !StateSerialization.isJdk(at))
        .flatMap(at -> Stream.of(at.getDeclaredFields()))
        .filter(field ->
            !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
        .toList();
  }

  private List<Name> names(@Nullable Object sample) {
    boolean inherits = StateSerialization.hierarchy(type).size() > 1;
    Set<String> taken = new HashSet<>();
    List<Name> names = new ArrayList<>();
    for (Field field : fields) {
      Class<?> owner = field.getDeclaringClass();
      names.add(BeanSchema.name(FieldMatch.unique(field.getName(), taken), field)
          .withDeclaration(
              !inherits ? null : owner == type ? "" : owner.getSimpleName(),
              sample == null || !isContainer(field.getType())
                  ? null
                  : ContainerType.describe(get(names.size(), sample))));
    }
    return names;
  }

  private static boolean isSerializable(Class<?> type) {
    return Serializable.class.isAssignableFrom(type);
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

  /** The shape of an object that is held in a frame of Java serialization. */
  Shape serializedShape() {
    return shape.kind() == NodeKind.SERIALIZED
        ? shape
        : Shape.of(NodeKind.SERIALIZED, type.getName());
  }

  List<Field> fields() {
    return fields;
  }

  /** How many of the fields Java serialization covers; all of them if the class is not serializable. */
  int serialFields() {
    return serialFields;
  }

  @Nullable
  Object get(int field, Object object) {
    try {
      return fields.get(field).get(object);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The shape of each constant of an enum. */
  Map<Object, Shape> constants() {
    return constants;
  }

  /**
   * Creates an object that is no record. A serializable one is created as by Java serialization, unless it has new or transient fields.
   *
   * @param needsDefaults whether some fields have no stored value, and so keep that of the constructor without parameters
   */
  Object allocate(boolean needsDefaults) throws ReflectiveOperationException {
    Object singleton = fields.isEmpty() ? KotlinTypes.singleton(type) : null;
    if (singleton != null) {
      return singleton;
    } else if (constructor != null && (needsDefaults || constructed)) {
      return constructor.newInstance();
    }
    Constructor<?> known = allocator;
    if (known == null) {
      // By reflection, because javac warns of each mention.
      Class<?> factory = Class.forName("sun.reflect.ReflectionFactory", true, null);
      Class<?> base = StateSerialization.hierarchy(type).stream()
          .filter(at -> isSerializable(type) && !isSerializable(at))
          .findFirst()
          .filter(at -> constructor(at).isPresent())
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

  /**
   * Whether this is a record whose constructor would change these components again when it is restored. Tests only until one object
   * has passed, and never passes a mutable component, which the constructor could modify.
   */
  boolean altersComponents(@Nullable Object[] components) {
    if (constructorChecked || !type.isRecord() || constructor == null) {
      return false;
    }
    try {
      if (Stream.of(components).allMatch(ValueType::isImmutable)) {
        Object again = constructor.newInstance(components);
        if (!IntStream.range(0, components.length)
            .allMatch(at -> Objects.equals(components[at], get(at, again)))) {
          return true;
        }
      }
    } catch (ReflectiveOperationException rejectsItsOwnValues) {
      return true;
    }
    constructorChecked = true;
    return false;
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
    } else if (emptyCollections && isContainer(type)) {
      return requireNonNull(ContainerType.choose(ContainerType.kind(type), "", type))
          .empty(null);
    }
    return Array.get(Array.newInstance(type, 1), 0);
  }
}
