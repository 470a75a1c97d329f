package io.supervised.engine.codec;

import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.codec.SerializationFailure.Kind;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.CollectionViews;
import io.supervised.engine.codec.tagged.BoundedOutput;
import io.supervised.engine.codec.tagged.TaggedWriter;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serializes objects, including records, optionals, plain objects and adapted values that are not serializable. It fails on objects that the receiver
 * would refuse, because only the sender can report their path.
 */
class ValueOutput extends ObjectOutputStream {

  private static final int HEADER_BYTES = 2 * Short.BYTES;

  private final BoundedOutput bytes;
  private final CodecContext context;
  private final SerializationFailure firstFailure;
  private final SerialCheck check;
  private final int start;
  private final IdentityHashMap<Object, AdaptedSurrogate> adapted = new IdentityHashMap<>(2);

  /** The object of the preamble that is being written, which {@link #replaceObject} sees only as its serial proxy. */
  private @Nullable Object announced;

  ValueOutput(BoundedOutput out, CodecContext context, SerializationFailure firstFailure)
      throws IOException {
    super(out);
    flush();
    this.start = out.size() - HEADER_BYTES;
    this.bytes = out;
    this.context = context;
    this.firstFailure = firstFailure;
    this.check = new SerialCheck(context, firstFailure);
    enableReplaceObject(true);
  }

  void writeAll(@Nullable Object[] values, boolean withPreamble) throws IOException {
    if (withPreamble) {
      writePreamble(values);
    }
    for (Object value : values) {
      writeObject(value);
    }
  }

  /** Writes a {@link Preamble} with the adapted objects in these values, inner ones first. To be called before the values are written. */
  void writePreamble(@Nullable Object[] values) throws IOException {
    List<Object> objects = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Object value : values) {
      collectAdapted(value, seen, objects);
    }
    check.preamble(objects);
    writeObject(new Preamble(objects.size()));
    for (Object object : objects) {
      announced = object;
      writeObject(object);
      announced = null;
    }
  }

  /** Does not look into an object that would be refused, such as a lazy collection. */
  private void collectAdapted(@Nullable Object object, Set<Object> seen, List<Object> objects)
      throws IOException {
    if (object == null
        || TaggedWriter.hasShortForm(object)
        || !seen.add(object)
        || context.references().of(object) != null) {
      return;
    }
    Adapter adapter = context.adapterInStream(object);
    if (adapter != null) {
      collectAdapted(surrogate(adapter, object).form(), seen, objects);
      if (ClassLayout.hasCustomForm(object.getClass())) {
        objects.add(object);
      }
    } else if (CollectionViews.isView(object)
        ? CollectionViews.size(object) <= bytes.remaining()
        : !(object instanceof Enum) && context.allowed().allows(object.getClass())) {
      for (Object part : SerialCheck.parts(object)) {
        collectAdapted(part, seen, objects);
      }
    }
  }

  private AdaptedSurrogate surrogate(Adapter adapter, Object value) throws IOException {
    AdaptedSurrogate surrogate = adapted.get(value);
    if (surrogate != null) {
      return surrogate;
    } else if (!context.allows(adapter)) {
      annotateClass(adapter.type());
    }
    bytes.require(Adapters.leastBytes(value));
    try {
      surrogate =
          new AdaptedSurrogate(adapter.shape().type().current(), context.formOf(adapter, value));
    } catch (RuntimeException | LinkageError failed) {
      throw firstFailure.reportAdapter(value, failed);
    }
    adapted.put(value, surrogate);
    check.replaced(value, new @Nullable Object[] {surrogate.form()});
    return surrogate;
  }

  /** Throws if a reader would refuse what was written: so many values, and nothing else. */
  void readBack(int values) throws IOException {
    if (!firstFailure.isFound() && !bytes.hasOverflowed() && check.hasForeignClass()) {
      flush();
      var _ = check.read(Arrays.copyOfRange(bytes.toByteArray(), start, bytes.size()), values);
    }
  }

  /** Throws if the values that were written would not be restored exactly. */
  void verify(@Nullable Object[] values) throws IOException {
    if (!firstFailure.isFound() && !bytes.hasOverflowed()) {
      check.verify(values);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  protected @Nullable Object replaceObject(Object written) throws IOException {
    Object object = announced == null ? written : announced;
    announced = null;
    if (firstFailure.isFound()) {
      return object;
    }
    if (object instanceof IOException exception) {
      firstFailure.recordSerialized(exception);
    }
    Reference reference = context.references().of(object);
    if (reference != null) {
      return reference;
    }
    Adapter adapter = context.adapterInStream(object);
    if (adapter != null) {
      return surrogate(adapter, object);
    }
    check.written(object);
    Class<?> type = object.getClass();
    if (object instanceof SerializedLambda lambda) {
      throw firstFailure.report(
          Kind.CODE,
          lambda.getCapturingClass().replace('/', '.') + "$$Lambda",
          candidate -> isCode(candidate.getClass()));
    } else if (isCode(type)) {
      throw firstFailure.report(Kind.CODE, type.getTypeName(), candidate -> candidate == object);
    } else if (CollectionViews.isView(object)) {
      bytes.require(CollectionViews.size(object));
      return CollectionViews.plainCopy(object);
    } else if (object instanceof Serializable) {
      return object;
    } else if (object instanceof Record) {
      annotateClass(type); // before its accessors run
      RecordType record = context.records().get(type);
      return new RecordSurrogate(record.shape(), record.values(object));
    } else if (context.adapts() && PlainType.covers(type)) {
      annotateClass(type);
      RecordSurrogate plain = PlainType.of(type).surrogate(object);
      check.replaced(object, plain.values());
      return plain;
    }
    OptionalSurrogate surrogate = OptionalSurrogate.of(object);
    if (surrogate == null) {
      throw firstFailure.report(
          ClassLayout.isPlain(type) ? Kind.PLAIN : Kind.NOT_SERIALIZABLE,
          type.getTypeName(),
          candidate -> candidate == object);
    }
    return surrogate;
  }

  @Override
  protected void annotateClass(Class<?> type) throws IOException {
    if (firstFailure.isFound()) {
      return;
    } else if (context.refusesAsLossy(type)) {
      throw firstFailure.report(Kind.LOSSY, type.getTypeName(), candidate -> false);
    } else if (!context.writable().allows(type) && !Surrogates.isSurrogate(type)) {
      throw firstFailure.report(
          Kind.NOT_ALLOWED,
          type.getTypeName(),
          candidate -> type.isInstance(candidate) || candidate == type);
    }
  }

  @Override
  protected void annotateProxyClass(Class<?> type) throws IOException {
    if (!firstFailure.isFound()) {
      throw firstFailure.report(Kind.CODE, type.getTypeName(), candidate -> candidate == type);
    }
  }

  private static boolean isCode(Class<?> type) {
    return type.isHidden() || Proxy.isProxyClass(type);
  }
}
