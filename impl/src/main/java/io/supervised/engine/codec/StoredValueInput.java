package io.supervised.engine.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectStreamClass;
import java.util.Arrays;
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
}
