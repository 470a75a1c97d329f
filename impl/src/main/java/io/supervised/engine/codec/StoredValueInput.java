package io.supervised.engine.codec;

import io.supervised.FormerNames;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads values that another release may have written, and reports how their classes have changed. */
class StoredValueInput extends ValueInput {
  private static final Set<String> WRITERS = Set.of("writeObject", "writeReplace", "writeExternal");

  private final AllowList allowed;

  /** Whether a value whose class is missing becomes a {@code MissingClass}, instead of failing the stream. */
  private final boolean skipsMissing;

  private final Consumer<StateSerialization.FieldChange> changes;

  StoredValueInput(
      InputStream in,
      CodecContext context,
      StreamFilter filter,
      boolean skipsMissing,
      Consumer<StateSerialization.FieldChange> changes)
      throws IOException {
    super(in, context, filter);
    this.changes = changes;
    this.skipsMissing = skipsMissing;
    this.allowed = context.allowed();
  }

  @Override
  @Nullable
  Object readValue() throws IOException, ClassNotFoundException {
    try {
      return readAfterPreamble();
    } catch (ClassNotFoundException missing) {
      if (!skipsMissing) {
        throw missing;
      }
      return new StateSerialization.MissingClass(String.valueOf(missing.getMessage()));
    }
  }

  /** The stream skips an object whose class is missing and continues, whereas a refusal by the filter would end it. */
  @Override
  protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
    return skipsMissing ? allowedClass(description) : super.resolveClass(description);
  }

  private Class<?> allowedClass(ObjectStreamClass description) throws ClassNotFoundException {
    Class<?> type = super.resolveClass(description);
    if (!allowed.allows(type) && !Surrogates.isSurrogate(type)) {
      throw new ClassNotFoundException(type.getName());
    }
    return type;
  }

  /** Ignores a computed {@code serialVersionUID} if the fields are the same. */
  @Override
  protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
    ObjectStreamClass stored = super.readClassDescriptor();
    try {
      Class<?> type = allowedClass(stored);
      for (ObjectStreamField field : stored.getFields()) {
        if (!currentName(type, field.getName()).equals(field.getName())) {
          // Java serialization would leave the renamed field at its default.
          throw new InvalidClassException(
              type.getName(), "the serialized field " + field.getName() + " was renamed");
        }
      }
      ObjectStreamClass local = ObjectStreamClass.lookup(type);
      if (local != null && !JdkTypes.isJdkClass(type)) {
        compare(type, names(stored), names(local), !hasDefaultForm(type));
      }
      return local != null
              && local.getSerialVersionUID() != stored.getSerialVersionUID()
              && Arrays.toString(local.getFields()).equals(Arrays.toString(stored.getFields()))
              && !ClassLayout.declaresAny(type, WRITERS)
              && Stream.of(type.getDeclaredFields())
                  .noneMatch(field -> field.getName().equals("serialVersionUID"))
          ? local
          : stored;
    } catch (ClassNotFoundException reportedLater) {
      return stored;
    }
  }

  @Override
  protected @Nullable Object resolveObject(Object object) throws IOException {
    if (!(object instanceof RecordShape shape)) {
      return super.resolveObject(object);
    }
    Class<?> type = shape.type();
    List<String> names =
        Stream.of(shape.names()).map(name -> currentName(type, name)).toList();
    if (type.isRecord()) {
      compare(
          type,
          names,
          Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList(),
          false);
    } else if (PlainType.covers(type)) {
      compare(type, names, PlainType.of(type).names(), false);
    }
    return new RecordShape(type, names.toArray(String[]::new));
  }

  /** A class with a custom serial form may convert its former fields itself. */
  boolean hasDefaultForm(Class<?> type) {
    return !ClassLayout.hasCustomForm(type);
  }

  private static List<String> names(ObjectStreamClass description) {
    return Stream.of(description.getFields()).map(ObjectStreamField::getName).toList();
  }

  private void compare(Class<?> type, List<String> stored, List<String> local, boolean ownForm) {
    Stream.concat(stored.stream(), local.stream())
        .filter(field -> stored.contains(field) != local.contains(field))
        .filter(
            field -> local.contains(field) || !ClassLayout.removedFields(type).contains(field))
        .forEach(field -> changes.accept(
            new StateSerialization.FieldChange(type, field, stored.contains(field), ownForm)));
  }

  private static String currentName(Class<?> type, String stored) {
    for (Field field : type.getDeclaredFields()) {
      FormerNames former = field.getAnnotation(FormerNames.class);
      if (former != null && List.of(former.value()).contains(stored)) {
        return field.getName();
      }
    }
    return stored;
  }
}
