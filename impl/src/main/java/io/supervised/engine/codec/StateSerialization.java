package io.supervised.engine.codec;

import static io.supervised.engine.codec.CodecMessages.MESSAGES;

import io.supervised.SerializationException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of a {@link Codec} that the state format builds on: the allow-list, child references and Java serialization. Thread-safe. */
public record StateSerialization(Codec codec) {
  /** Stands for a value of a frame that needs a class which is missing or not allowed. */
  public record MissingClass(String name) {}

  /** The classes that the state and the methods of a bean name, directly or through fields. */
  public static Set<Class<?>> classesOf(Class<?> bean) {
    return SignatureClosure.of(List.of(bean));
  }

  public static boolean isJdk(Class<?> type) {
    return JdkTypes.include(type);
  }

  /** Whether all fields of a class are the application's own, and none is an enclosing instance or a captured variable. */
  public static boolean isPlain(Class<?> type) {
    return !isJdk(type)
        && !type.isHidden()
        && hierarchy(type).stream()
            .allMatch(at -> !isJdk(at)
                && Stream.of(at.getDeclaredFields())
                    .filter(SignatureClosure::isSerialized)
                    .noneMatch(Field::isSynthetic));
  }

  /** A class and its superclasses, without {@code Object} and {@code Record}. */
  public static List<Class<?>> hierarchy(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type,
            at -> at != null && at != Object.class && at != Record.class,
            Class::getSuperclass)
        .toList();
  }

  /** A plain copy of a view such as {@code keySet()}; null for any other object. */
  public @Nullable Object copyOfView(Object object) {
    return CollectionViews.include(object) && CollectionViews.size(object) <= maxBytes()
        ? CollectionViews.plain(object)
        : null;
  }

  public int maxBytes() {
    return codec.maxBytes();
  }

  public References references() {
    return codec.forms().references();
  }

  public boolean allows(Class<?> type) {
    return codec.forms().allowed().allows(type);
  }

  /** Loads a class without initializing it; empty if it is missing. */
  public Optional<Class<?>> load(String name) {
    try {
      return Optional.of(Class.forName(name, false, codec.loader()));
    } catch (ClassNotFoundException | LinkageError missing) {
      return Optional.empty();
    }
  }

  /** As {@link Codec#encode}, and passes each serialized object to an observer. */
  public byte[] encode(Object value, String path, Consumer<Object> observer) {
    References observing = new References() {
      private @Nullable Object componentNames;

      @Override
      public @Nullable Reference of(Object object) {
        Reference reference = references().of(object);
        if (object instanceof RecordShape shape) {
          componentNames = shape.names(); // the codec's own array, which all frames share
        } else if (reference == null && object != componentNames) {
          observer.accept(object);
        }
        return reference;
      }

      @Override
      public @Nullable Object resolve(Reference reference) {
        return references().resolve(reference);
      }
    };
    Forms forms = new Forms(codec.forms().allowed(), codec.forms().records(), observing);
    return new ValueWriter(forms, maxBytes()).write(new Object[] {value}, path);
  }

  /** As {@link Codec#decode}, for a frame that another release may have written: a value can be a {@link MissingClass}. */
  public @Nullable Object[] decode(byte[] frame, String path) {
    return new ValueReader(codec.forms(), codec.loader(), true)
        .read(new TaggedReader(frame, 0, frame.length), path);
  }

  public SerializationException notAllowed(Class<?> type, String path) {
    return BoundTypes.refused(type.getTypeName(), path);
  }

  public SerializationException tooLarge(Class<?> type, String path) {
    return MESSAGES.tooLarge(type.getTypeName(), path, maxBytes());
  }

  public SerializationException tooDeep(String type, String path, int limit) {
    return MESSAGES.tooDeep(type, path, limit);
  }
}
