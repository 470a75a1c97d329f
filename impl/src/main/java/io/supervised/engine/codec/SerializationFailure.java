package io.supervised.engine.codec;

import static io.supervised.engine.codec.log.CodecMessages.MESSAGES;
import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.codec.allow.ContainerBoundTypes;
import io.supervised.engine.codec.reflect.ObjectPath;
import java.io.IOException;
import java.io.NotSerializableException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Records the first object of a call that could not be serialized. Later failures are consequences of the first. */
final class SerializationFailure {
  /* When an IOException aborts a stream, the stream serializes that exception too, and may fail on its class. So the
   * aborting exception is one that was written but is not part of any value. */

  /** The reason why an object cannot be serialized. */
  enum Kind {
    NOT_SERIALIZABLE,
    CODE,
    NOT_ALLOWED,
    PLAIN,
    INHERITED,
    CYCLE,
    ALTERED,
    ADAPTER,
    LOSSY,
    TOO_DEEP
  }

  private record Finding(Kind kind, String typeName, Predicate<Object> matcher) {}

  private @Nullable Finding first;
  private @Nullable IOException lastException;
  private @Nullable Throwable adapterFailure;

  boolean isFound() {
    return first != null;
  }

  /**
   * Records a failure, unless an earlier one is recorded.
   *
   * @param matcher identifies the offending object
   * @return the exception to throw, which application methods on the stack may swallow
   */
  NotSerializableException report(Kind kind, String typeName, Predicate<Object> matcher) {
    if (first == null) {
      first = new Finding(kind, typeName, matcher);
    }
    return new NotSerializableException(typeName);
  }

  @SuppressWarnings("ReferenceEquality")
  NotSerializableException reportAdapter(Object value, Throwable thrown) {
    if (first == null) {
      adapterFailure = thrown;
    }
    return report(Kind.ADAPTER, value.getClass().getTypeName(), candidate -> candidate == value);
  }

  /** Whether the refused class may be the serial proxy of an adapted one, which a {@link Preamble} avoids. */
  boolean mayNeedPreamble() {
    return first != null && (first.kind() == Kind.NOT_ALLOWED || first.kind() == Kind.LOSSY);
  }

  /** Records an exception that is being serialized, for any reason. */
  void recordSerialized(IOException exception) {
    lastException = exception;
  }

  /** The application exception that aborted the serialization of these values, if any. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable
  IOException abortCause(@Nullable Object[] values) {
    IOException exception = lastException;
    return exception == null || ObjectPath.contains(values, object -> object == exception)
        ? null
        : exception;
  }

  /** The index of a value that contains the offending object; {@code otherwise} if that one does, or if it is unknown. */
  int indexIn(@Nullable Object[] values, int otherwise) {
    Finding found = first;
    return found == null || ObjectPath.contains(values[otherwise], found.matcher())
        ? otherwise
        : IntStream.range(0, values.length)
            .filter(at -> ObjectPath.contains(values[at], found.matcher()))
            .findFirst()
            .orElse(otherwise);
  }

  /**
   * The exception for the caller, if a failure was recorded.
   *
   * @param root the value that was written
   * @param start its label in a path
   */
  @Nullable
  SerializationException exception(@Nullable Object root, String start) {
    if (first == null) {
      return null;
    }
    String path = ObjectPath.find(root, start, first.matcher());
    return switch (first.kind()) {
      case NOT_SERIALIZABLE ->
        MESSAGES.notSerializable(first.typeName(), path, MESSAGES.notByField());
      case PLAIN -> MESSAGES.notSerializable(first.typeName(), path, MESSAGES.insideSerialForm());
      case INHERITED -> MESSAGES.inherited(first.typeName(), path, MESSAGES.insideSerialForm());
      case ALTERED -> EvolutionLog.LOG.alteringConstructor(first.typeName(), path);
      case ADAPTER ->
        EvolutionLog.LOG.adapterFailed(
            first.typeName(), path, requireNonNull(adapterFailure), adapterFailure);
      case LOSSY -> MESSAGES.lossyProxy(first.typeName(), path);
      case CYCLE -> MESSAGES.cycle(first.typeName(), path);
      case TOO_DEEP -> MESSAGES.tooDeep(first.typeName(), path, StreamFilter.MAX_DEPTH);
      case CODE -> MESSAGES.code(first.typeName(), path);
      case NOT_ALLOWED -> ContainerBoundTypes.refused(first.typeName(), path);
    };
  }
}
