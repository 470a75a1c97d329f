package io.supervised.engine.child.state;

import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.Secret;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.index.IndexSchema;
import io.supervised.engine.codec.index.IndexedField;
import io.supervised.engine.codec.index.IndexedValues;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link Indexed} fields of a bean, and their values in its stored states. Thread-safe. */
public final class IndexedFields {
  private final StateRules rules;
  private final List<DeclaredType> types;
  private final IndexSchema schema;
  private volatile @Nullable Object initial;

  IndexedFields(StateRules rules) {
    Class<?> bean = rules.schema().bean();
    List<Field> fields = KeepFieldsForm.of(bean).stream()
        .filter(field -> field.isAnnotationPresent(Indexed.class))
        .toList();
    this.rules = rules;
    this.types = fields.stream().map(DeclaredType.of(bean)::typeOf).toList();
    this.schema = new IndexSchema(
        IntStream.range(0, fields.size())
            .mapToObj(at -> describe(fields.get(at), types.get(at)))
            .toList(),
        rules.migration().isPresent() ? rules.version() : 0);
  }

  private static IndexedField describe(Field field, DeclaredType type) {
    Class<?> value = valueClass(type);
    Map<String, String> constants = new TreeMap<>();
    Stream.of(value.getDeclaredFields())
        .filter(Field::isEnumConstant)
        .map(constant -> BeanSchema.name(constant.getName(), constant))
        .forEach(name -> name.all().forEach(each -> constants.put(each, name.current())));
    return new IndexedField(
        field.getName(),
        BeanSchema.name(field.getName(), field).former(),
        value.isEnum() ? IndexedField.ENUM : value.getSimpleName(),
        Collection.class.isAssignableFrom(type.raw()),
        constants);
  }

  /** The class of a value or of its elements, with a wrapper in place of a primitive. */
  public static Class<?> valueClass(DeclaredType type) {
    Class<?> raw = Collection.class.isAssignableFrom(type.raw())
        ? type.asSupertype(Collection.class).argument(0).raw()
        : type.raw();
    return MethodType.methodType(raw).wrap().returnType();
  }

  /** Definition errors, one sentence each. */
  static List<String> definitionErrors(Class<?> bean) {
    return Stream.<Class<?>>iterate(bean, Objects::nonNull, Class::getSuperclass)
        .flatMap(declaring -> Stream.of(declaring.getDeclaredFields()))
        .filter(field -> field.isAnnotationPresent(Indexed.class))
        .flatMap(field -> Stream.ofNullable(objection(bean, field))
            .map(objection -> "its field " + field.getName() + " with @Indexed " + objection))
        .toList();
  }

  private static @Nullable String objection(Class<?> bean, Field field) {
    DeclaredType type = DeclaredType.of(bean).typeOf(field);
    if (BeanAnnotations.entity(bean).isEmpty()) {
      return "cannot be queried, because the class is no @SupervisedEntity; remove @Indexed";
    } else if (!field.isAnnotationPresent(Keep.class)) {
      return "is not part of the state; add @Keep";
    } else if (field.isAnnotationPresent(Secret.class)) {
      return "is @Secret, but queries reveal its value; remove one of the two";
    } else if (field.getName().equals("id")) {
      return "has the name by which a row refers to the entity's id; rename it, with @FormerNames";
    }
    return IndexedField.supports(valueClass(type))
        ? null
        : "has the type " + type
            + "; use text, a number, a boolean, an enum, a UUID, a value of java.time, or a collection of these";
  }

  public IndexSchema schema() {
    return schema;
  }

  /** The declared type of a field, by its position in the schema. */
  public DeclaredType type(int field) {
    return types.get(field);
  }

  /**
   * Decodes a state without its ledger as an activation would, for fields that {@link IndexSchema#read} cannot read.
   *
   * @param wanted may be that of another release
   * @throws io.supervised.StateUnavailableException if this release cannot supply the values
   */
  public IndexedValues decode(String child, IndexSchema wanted, Snapshot state, Codec codec) {
    try {
      if (wanted.migratesTo() > rules.version()) {
        throw new MismatchException("a node lacks the migration to version " + wanted.migratesTo());
      }
      Map<Integer, @Nullable Object> decoded =
          new StateDecoder(rules, codec).decode(state).values();
      @Nullable Object[] values = new Object[wanted.fields().size()];
      for (int field = 0; field < values.length; field++) {
        int at = wanted.fields().get(field).indexIn(rules.schema().root());
        if (at < 0) {
          throw new MismatchException(
              "a node lacks the field '" + wanted.fields().get(field).name() + "'");
        }
        values[field] = decoded.containsKey(at) ? decoded.get(at) : initialValue(at);
      }
      return new IndexedValues(wanted, values);
    } catch (MismatchException | UnreadableStateException unreadable) {
      throw QueryLog.LOG.unreadable(child, String.valueOf(unreadable.getMessage()));
    }
  }

  /** Reads a plain instance, which is created only if a state lacks a field. */
  private @Nullable Object initialValue(int at) {
    Class<?> bean = rules.schema().bean();
    Field field = KeepFieldsForm.of(bean).get(at);
    try {
      if (initial == null) {
        Constructor<?> constructor = bean.getDeclaredConstructor();
        constructor.setAccessible(true);
        initial = constructor.newInstance();
      }
      field.setAccessible(true);
      return field.get(initial);
    } catch (ReflectiveOperationException unusable) {
      throw new MismatchException("its state lacks '" + field.getName()
          + "', and no constructor without parameters supplies the initial value");
    }
  }
}
