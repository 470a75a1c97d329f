package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.codec.RecordCheck;
import io.supervised.engine.codec.reflect.Allocator;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.reflect.ObjectPath;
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
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the objects of one class are taken apart and created. Thread-safe. */
public final class ClassModel {

  private final Class<?> type;
  private final List<Field> fields;
  private final Shape shape;
  private final Map<Object, Shape> constants = new LinkedHashMap<>();
  private final @Nullable Constructor<?> constructor;
  private final int serialFields;

  /** Whether every object is created by {@link #constructor}, and not as by Java serialization. */
  private final boolean constructed;

  private final Allocator allocator;
  private final @Nullable RecordCheck recordCheck;
  private final boolean hasTransientFields;
  private final boolean unchangeable;
  private volatile boolean constructorWorks;

  /** With {@code stored}, the shape records the initial collections, so that a later release can detect that it has changed them. */
  ClassModel(Class<?> type, boolean stored) {
    this.type = type;
    this.fields = type.isEnum() ? List.of() : ClassLayout.storedFields(type);
    this.allocator = new Allocator(type);
    this.serialFields = (int) fields.stream()
        .filter(field -> isSerializable(field.getDeclaringClass()) == isSerializable(type))
        .count();
    boolean byField =
        ClassLayout.isByField(type) && fields.stream().allMatch(Field::trySetAccessible);
    recordCheck = byField && type.isRecord() ? RecordCheck.of(type) : null;
    constructor = byField && !type.isRecord() ? Allocator.defaultConstructor(type) : null;
    hasTransientFields = byField && !ClassLayout.transientFields(type).isEmpty();
    // In a call, a serializable class keeps the rule of Java serialization, on which programs rely.
    unchangeable =
        byField && !hasTransientFields && fields.stream().allMatch(ClassModel::isConstant);
    boolean hasTransient = stored && hasTransientFields;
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
              .withRemoved(ClassLayout.removedFields(type))
          : Shape.of(NodeKind.SERIALIZED, type.getName());
    }
  }

  /** A new object; null if the class has no usable constructor without parameters. */
  private @Nullable Object sample() {
    try {
      return constructor == null ? null : constructor.newInstance();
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
      Field field = Unchecked.call(() -> type.getDeclaredField(name));
      constants.put(constant, shape.withFields(List.of(BeanSchema.name(name, field))));
    }
  }

  private List<Name> names(@Nullable Object sample) {
    boolean inherits = ClassLayout.hierarchy(type).size() > 1;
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
        .filter(parent -> !JdkTypes.isJdkClass(parent))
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

  public Class<?> type() {
    return type;
  }

  public Shape shape() {
    return shape;
  }

  /** The shape of an object that is held in a frame of Java serialization. */
  Shape serializedShape() {
    return shape.kind() == NodeKind.SERIALIZED
        ? shape
        : Shape.of(NodeKind.SERIALIZED, type.getName());
  }

  public List<Field> fields() {
    return fields;
  }

  /** How many of the fields Java serialization covers; all of them if the class is not serializable. */
  int serialFields() {
    return serialFields;
  }

  @Nullable
  Object get(int field, Object object) {
    return ObjectPath.valueOf(fields.get(field), object);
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
    Object singleton = fields.isEmpty() ? Allocator.singleton(type) : null;
    if (singleton != null) {
      return singleton;
    } else if (constructor != null && (needsDefaults || constructed)) {
      return constructor.newInstance();
    }
    return allocator.allocate();
  }

  /** Whether {@link #allocate} would run a constructor that throws. Runs it until it has succeeded once. */
  boolean failsToAllocate() {
    if (constructorWorks || constructor == null || !constructed) {
      return false;
    }
    constructorWorks = sample() != null;
    return !constructorWorks;
  }

  private static boolean isConstant(Field field) {
    ValueType value = ValueType.forClass(field.getType());
    return Modifier.isFinal(field.getModifiers())
        && (field.getType().isPrimitive()
            || field.getType().isEnum()
            || (value != null && !value.mutable()));
  }

  /** Whether the declarations of the fields show that an object cannot change. */
  boolean isUnchangeable() {
    return unchangeable;
  }

  boolean hasTransientFields() {
    return hasTransientFields;
  }

  /** The check for a record whose constructor could change or reject its own values; null for any other class. */
  @Nullable
  RecordCheck neededCheck() {
    return recordCheck != null && recordCheck.isNeeded() ? recordCheck : null;
  }

  /**
   * Creates a record from values by component index. A new component is zero or null, or empty if the constructor refuses null.
   *
   * @param edited whether the constructor may normalize the values, which an operator or a migration has supplied
   */
  Object construct(Map<Integer, @Nullable Object> values, boolean edited)
      throws ReflectiveOperationException {
    try {
      return construct(values, edited, false);
    } catch (InvocationTargetException refused) {
      if (values.size() == fields.size()) {
        throw refused;
      }
      return construct(values, edited, true);
    }
  }

  private Object construct(
      Map<Integer, @Nullable Object> values, boolean edited, boolean emptyCollections)
      throws ReflectiveOperationException {
    @Nullable Object[] arguments = new Object[fields.size()];
    for (int at = 0; at < arguments.length; at++) {
      arguments[at] = values.containsKey(at)
          ? values.get(at)
          : initialValue(fields.get(at).getType(), emptyCollections);
    }
    RecordCheck check = requireNonNull(recordCheck);
    Object record = check.construct(arguments, at -> !edited && values.containsKey(at));
    if (edited) {
      check.constructAgain(record);
    }
    return record;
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
