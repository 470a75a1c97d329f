package io.supervised.engine.codec;

import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.codec.SerializationFailure.Kind;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Serializes objects, including records and optionals that are not serializable. It fails on objects that the receiver
 * would refuse, because only the sender can report their path.
 */
class ValueOutput extends ObjectOutputStream {

  private final BoundedOutput bytes;
  private final CodecContext context;
  private final SerializationFailure firstFailure;
  private final SerialCheck check;

  ValueOutput(BoundedOutput out, CodecContext context, SerializationFailure firstFailure)
      throws IOException {
    super(out);
    this.bytes = out;
    this.context = context;
    this.firstFailure = firstFailure;
    this.check = new SerialCheck(context, firstFailure);
    enableReplaceObject(true);
  }

  /** Throws if the values that were written would not be restored exactly. */
  void verify(@Nullable Object[] values) throws IOException {
    if (!firstFailure.isFound() && !bytes.hasOverflowed()) {
      check.verify(values);
    }
  }

  @Override
  protected @Nullable Object replaceObject(Object object) throws IOException {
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
    }
    OptionalSurrogate surrogate = OptionalSurrogate.of(object);
    if (surrogate == null) {
      throw firstFailure.report(
          StateSerialization.isPlain(type) ? Kind.PLAIN : Kind.NOT_SERIALIZABLE,
          type.getTypeName(),
          candidate -> candidate == object);
    }
    return surrogate;
  }

  @Override
  protected void annotateClass(Class<?> type) throws IOException {
    if (!firstFailure.isFound()
        && !context.allowed().allows(type)
        && !Surrogates.isSurrogate(type)) {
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
