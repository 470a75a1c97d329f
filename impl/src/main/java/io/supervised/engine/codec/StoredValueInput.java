package io.supervised.engine.codec;

import io.supervised.FormerNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads stored values, whose classes may have been removed or may have gained methods since. */
final class StoredValueInput extends ValueInput {
  private final AllowList allowed;

  StoredValueInput(InputStream in, ClassLoader loader, Forms forms, StreamFilter filter)
      throws IOException {
    super(in, loader, forms, filter);
    this.allowed = forms.allowed();
  }

  @Override
  @Nullable
  Object readValue() throws IOException {
    try {
      return readObject();
    } catch (ClassNotFoundException missing) {
      return new StateSerialization.MissingClass(String.valueOf(missing.getMessage()));
    }
  }

  /** The stream skips an object whose class is missing and continues, whereas a refusal by the filter would end it. */
  @Override
  protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
    Class<?> type = super.resolveClass(description);
    if (!allowed.allows(type) && !Surrogates.include(type)) {
      throw new ClassNotFoundException(type.getName());
    }
    return type;
  }

  /** Ignores a computed {@code serialVersionUID} if the fields are the same. */
  @Override
  protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
    ObjectStreamClass stored = super.readClassDescriptor();
    try {
      Class<?> type = resolveClass(stored);
      for (ObjectStreamField field : stored.getFields()) {
        if (!currentName(type, field.getName()).equals(field.getName())) {
          // Java serialization would leave the renamed field at its default.
          throw new InvalidClassException(
              type.getName(), "the serialized field " + field.getName() + " was renamed");
        }
      }
      ObjectStreamClass local = ObjectStreamClass.lookup(type);
      return local != null
              && local.getSerialVersionUID() != stored.getSerialVersionUID()
              && Arrays.toString(local.getFields()).equals(Arrays.toString(stored.getFields()))
              && !StateTypes.hasCustomForm(type)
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
    return object instanceof RecordShape shape
        ? new RecordShape(
            shape.type(),
            Stream.of(shape.names())
                .map(name -> currentName(shape.type(), name))
                .toArray(String[]::new))
        : super.resolveObject(object);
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
