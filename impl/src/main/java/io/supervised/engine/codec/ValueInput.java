package io.supervised.engine.codec;

import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.tree.AdaptedShapes;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads what {@link ValueOutput} writes, and rejects classes that its filter does not allow. */
class ValueInput extends ObjectInputStream {
  /* The filter of this stream replaces the JVM-wide filter, which may forbid everything (jdk.serialFilter=!*). */

  private static final Map<String, Class<?>> PRIMITIVES = Map.of(
      "boolean", boolean.class,
      "byte", byte.class,
      "char", char.class,
      "short", short.class,
      "int", int.class,
      "long", long.class,
      "float", float.class,
      "double", double.class,
      "void", void.class);

  private final CodecContext context;
  private final StreamFilter filter;
  private @Nullable Object cause = new CauseSurrogate();

  ValueInput(InputStream in, CodecContext context, StreamFilter filter) throws IOException {
    super(in);
    this.context = context;
    this.filter = filter;
    setObjectInputFilter(filter);
    enableResolveObject(true);
  }

  /** Sets the separately read cause of the exception that {@link ThrownWriter} has written to this stream. */
  void resolveCauseTo(@Nullable Throwable read) {
    cause = read;
  }

  @Nullable
  Object readValue() throws IOException, ClassNotFoundException {
    return readAfterPreamble();
  }

  /** Reads the next value. If a {@link Preamble} precedes it, a missing class there becomes an error of the values that need it. */
  final @Nullable Object readAfterPreamble() throws IOException, ClassNotFoundException {
    Object first = readObject();
    if (!(first instanceof Preamble preamble)) {
      return first;
    }
    for (int left = preamble.objects(); left > 0; left--) {
      try {
        var _ = readObject();
      } catch (ClassNotFoundException reportedWithEachReference) {
        // The stream has skipped the object, and continues.
      }
    }
    return readObject();
  }

  @Override
  protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
    String name = description.getName();
    Class<?> known = PRIMITIVES.containsKey(name) ? PRIMITIVES.get(name) : Surrogates.find(name);
    Class<?> type = known == null ? Class.forName(name, false, context.loader()) : known;
    if (filter.isOnlyResolvable(type)) {
      filter.refuse(name);
      throw new ClassNotFoundException(name);
    }
    return type;
  }

  @Override
  protected Class<?> resolveProxyClass(String[] interfaces) throws IOException {
    String typeName = "java.lang.reflect.Proxy of " + String.join(", ", interfaces);
    filter.refuse(typeName);
    throw new InvalidClassException(typeName, "a proxy");
  }

  @Override
  protected @Nullable Object resolveObject(Object object) throws IOException {
    if (object instanceof OptionalSurrogate surrogate) {
      return surrogate.original();
    } else if (object instanceof RecordSurrogate surrogate) {
      return create(surrogate.shape(), surrogate.values());
    } else if (object instanceof AdaptedSurrogate surrogate) {
      return adapted(surrogate);
    } else if (object instanceof CauseSurrogate) {
      return cause;
    } else if (object instanceof Reference reference) {
      return resolved(reference);
    } else if (object instanceof Record && RecordCheck.of(object.getClass()).isNeeded()) {
      context.records().get(object.getClass()).verify(object);
    }
    return object;
  }

  private @Nullable Object adapted(AdaptedSurrogate surrogate) throws IOException {
    Adapter adapter = context.adapters().named(surrogate.adapter());
    String typeName = AdaptedShapes.className(surrogate.adapter());
    if (adapter == null) {
      throw new InvalidClassException(typeName, "no adapter on this node");
    } else if (!context.allows(adapter)) {
      filter.refuse(typeName);
      throw new InvalidClassException(typeName, "not allowed");
    }
    Object value = adapter.restore(surrogate.form());
    if (value != null) {
      filter.resolvedTo(value.getClass());
    }
    return value;
  }

  private Object resolved(Reference reference) throws IOException {
    Object resolved = context.references().resolve(reference);
    if (resolved == null) {
      filter.refuse(reference.type());
      throw new InvalidClassException(reference.type(), "not a supervised type on this node");
    }
    filter.resolvedTo(resolved.getClass());
    return resolved;
  }

  private Object create(RecordShape shape, @Nullable Object[] values) throws IOException {
    Class<?> type = shape.type();
    if (!context.allowed().allows(type) || !(type.isRecord() || PlainType.covers(type))) {
      filter.refuse(type.getTypeName());
      throw new InvalidClassException(type.getTypeName(), "not an allowed record or plain class");
    } else if (shape.names().length != values.length) {
      throw new InvalidObjectException(
          shape.names().length + " names for " + values.length + " values");
    }
    return type.isRecord()
        ? context.records().get(type).create(shape.names(), values)
        : PlainType.of(type).create(shape.names(), values);
  }
}
