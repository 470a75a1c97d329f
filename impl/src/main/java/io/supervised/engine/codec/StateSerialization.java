package io.supervised.engine.codec;

import static io.supervised.engine.codec.log.CodecMessages.MESSAGES;

import io.supervised.SerializationException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.allow.ContainerBoundTypes;
import io.supervised.engine.codec.reflect.CollectionViews;
import io.supervised.engine.codec.reflect.SignatureClosure;
import io.supervised.engine.codec.tagged.TaggedReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The parts of a {@link Codec} that the state format builds on: the allow-list, child references and Java serialization. Thread-safe. */
public record StateSerialization(Codec codec) {

  /** The codec of this record uses Java serialization alone, which is what stored frames hold. */
  public StateSerialization {
    codec = codec.serializing();
  }

  /**
   * A field that either a frame or this release lacks.
   *
   * @param ownForm whether the class has a serial form of its own, and so may convert its former fields itself
   */
  public record FieldChange(Class<?> type, String field, boolean removed, boolean ownForm) {

    public String path() {
      return type.getName() + "." + field;
    }
  }

  /** Stands for a value of a frame that needs a class which is missing or not allowed. */
  public record MissingClass(String name) {}

  /** The classes that the state and the methods of a bean name, directly or through fields. */
  public static Set<Class<?>> classesOf(Class<?> bean) {
    return SignatureClosure.of(List.of(bean));
  }

  /** The objects to which an object refers, including the elements of a collection. */
  public static List<@Nullable Object> partsOf(Object object) {
    return SerialCheck.parts(object);
  }

  /** A plain copy of a view such as {@code keySet()}; null for any other object. */
  public @Nullable Object copyOfView(Object object) {
    return CollectionViews.isView(object) && CollectionViews.size(object) <= maxBytes()
        ? CollectionViews.plainCopy(object)
        : null;
  }

  public int maxBytes() {
    return codec.maxBytes();
  }

  public References references() {
    return codec.context().references();
  }

  public boolean allows(Class<?> type) {
    return codec.context().allowed().allows(type);
  }

  /** Whether all members allow a class. */
  public boolean allowsWriting(Class<?> type) {
    return codec.context().writable().allows(type);
  }

  public Adapters adapters() {
    return codec.context().adapters();
  }

  /** The adapter of a class; null if there is none, or a member could not read what it writes. */
  public @Nullable Adapter writingAdapter(Class<?> type) {
    return codec.context().writingAdapter(type);
  }

  public boolean allows(Adapter adapter) {
    return codec.context().allows(adapter);
  }

  /** Returns the form of a value once the adapter has shown that it can read it. Throws whatever the adapter throws. */
  public @Nullable Object formOf(Adapter adapter, Object value) {
    return codec.context().formOf(adapter, value);
  }

  /** Loads a class without initializing it; empty if it is missing. */
  public Optional<Class<?>> load(String name) {
    return Reflection.findClass(name, codec.context().loader());
  }

  /** As {@link Codec#encode}, and passes each serialized object to an observer. */
  public byte[] encode(Object value, String path, Consumer<Object> observer) {
    References observing = new References() {
      private @Nullable Object componentNames;

      @Override
      @SuppressWarnings("ReferenceEquality")
      public @Nullable Reference of(Object object) {
        Reference reference = references().of(object);
        if (object instanceof RecordShape shape) {
          componentNames = shape.names(); // the codec's own array, which all frames share
        } else if (reference == null && object != componentNames && !isAdaptedValue(object)) {
          observer.accept(object);
        }
        return reference;
      }

      @Override
      public @Nullable Object resolve(Reference reference) {
        return references().resolve(reference);
      }
    };
    return new ValueCodec(codec.context().with(observing), maxBytes(), null)
        .write(new Object[] {value}, path);
  }

  /** Whether an object is immutable, and restored by an adapter, so that it does not matter who else refers to it. */
  private boolean isAdaptedValue(Object object) {
    Adapter adapter = codec.context().adapterInStream(object);
    return adapter != null && !adapter.identity().test(object);
  }

  /** As {@link Codec#decode}, for a frame that another release may have written: a value can be a {@link MissingClass}. */
  public @Nullable Object[] decode(byte[] frame, String path, Consumer<FieldChange> changes) {
    return new ValueCodec(codec.context(), maxBytes(), null)
        .read(new TaggedReader(frame, 0, frame.length), path, changes, true, field -> {});
  }

  public SerializationException notAllowed(Class<?> type, String path) {
    return ContainerBoundTypes.refused(type.getTypeName(), path);
  }

  public SerializationException tooLarge(Class<?> type, String path) {
    return MESSAGES.tooLarge(type.getTypeName(), path, maxBytes());
  }

  public static boolean isTooLarge(SerializationException refusal) {
    return FailureReason.of(refusal) == FailureReason.TOO_LARGE;
  }

  public SerializationException notWritten(Class<?> type, String path, Throwable cause) {
    return MESSAGES.notWritten(type.getTypeName(), path, cause, cause);
  }
}
